/** Errors in the folder, the addresses or the peers of a replica. */
export type HostErrorCode =
  /** An address is invalid, given twice, or beyond loopback without `tls` or `insecure`. */
  | 'BAD_ADDRESS'
  /** A TLS file cannot be read, or the files do not fit each other or this replica. */
  | 'BAD_TLS'
  /** The file with the user's secret cannot be made or read, or is not this user's alone. */
  | 'BAD_SECRET'
  /** The group that a replica wants to join admits only another user. */
  | 'OTHER_USER'
  /** A group of an older release could not be closed to other users. */
  | 'STILL_OPEN'
  /** There are too few or too many peers, or none with the given id. */
  | 'BAD_PEERS'
  /** Another process uses the address, or this machine does not have it. */
  | 'ADDRESS_NOT_BOUND'
  /** The folder cannot be created, read, written or locked. */
  | 'FOLDER_UNUSABLE'
  /** Another process uses the folder. */
  | 'FOLDER_IN_USE'
  /** The folder belongs to another cluster, another replica, or a group with other peers. */
  | 'FOLDER_OF_ANOTHER'
  /** A newer version of this package wrote the folder. */
  | 'FOLDER_NEWER'
  /** The folder was put back from a copy, and has forgotten what its replica had acknowledged. */
  | 'FOLDER_OLD'
  /** The identity in the folder cannot be read, or its log is missing. */
  | 'FOLDER_DAMAGED'
  /** The wait of a replica that joins a group was ended before it became a member. */
  | 'NOT_JOINED'
  /** The group has removed this replica. */
  | 'REMOVED'
  /** The replica's state is not that of the majority. */
  | 'STATE_DIFFERS'
  /** The replica's log needs another state machine, or another version of it. */
  | 'OTHER_MACHINE'
  /** No backup was written. */
  | 'BACKUP_FAILED';

/** Thrown before a replica runs. A folder of another replica is not changed. */
export class HostError extends Error {
  readonly code: HostErrorCode;
  /** The description of the error, without the code. */
  readonly what: string;
  /** The operator's next step. */
  readonly next: string;
  constructor(code: HostErrorCode, what: string, next: string) {
    super(`${code}: ${what} ${next}`);
    this.name = 'HostError';
    this.code = code;
    this.what = what;
    this.next = next;
  }
}

/** The code of a failed system call (`ENOENT`), or its text. */
export function systemCode(error: unknown): string {
  const { code } = error as { readonly code?: unknown };
  return typeof code === 'string' ? code : String(error);
}
