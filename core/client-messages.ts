/** Messages between clients and replicas: immutable plain data. How they travel is in message-table.ts. */
export interface Hello {
  readonly type: 'hello';
  readonly nonce: number;
}

/** Answers `hello`: the boot of the replica, and the leader that it knows (−1: none). */
export interface Welcome {
  readonly type: 'welcome';
  readonly nonce: number;
  readonly boot: number;
  readonly leader: number;
}

/** One attempt of a command, addressed to one boot of one replica. */
export interface Request {
  readonly type: 'request';
  /** The boot of the replica that is asked. */
  readonly boot: number;
  /** Rises with each attempt of this client at this replica, so that a copy is recognised. */
  readonly attempt: number;
  /** A machine command (core/machine), decoded form. */
  readonly command: unknown;
}

/**
 * One attempt of a read outside the log. The replica need not lead. A read has no number and renews no
 * session.
 */
export interface ReadRequest {
  readonly type: 'read';
  readonly boot: number;
  /** Counts together with the attempts of requests. */
  readonly attempt: number;
  /** A read operation of the machine. */
  readonly op: unknown;
}

/** One attempt to transfer leadership; answered when the next leader is known. */
export interface TransferRequest {
  readonly type: 'transfer';
  readonly boot: number;
  /** Counts together with the attempts of requests. */
  readonly attempt: number;
  readonly target: number;
}

/** Asks who belongs to the group. Any replica answers, with `ReportedMembers`. */
export interface MembersRequest {
  readonly type: 'members';
  readonly boot: number;
  readonly attempt: number;
}

/** The `attempt` of a reply that nobody waits for: a replica tells that the members have changed. */
export const announcement = 0;

/** The members in force. */
export interface ReportedMembers {
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  /** The voters before, while old and new ones decide together. Older releases do not tell them. */
  readonly outgoing?: readonly number[];
  /** The log entry that made them the members; 0: they founded the group. */
  readonly since: number;
  /** Where they are, as real hosts write it (host/member-list.ts). */
  readonly hosts?: string;
  /**
   * Whether these members are final. Others may still take their place, with the same ids, if the leader is
   * lost now.
   */
  readonly committed?: boolean;
  /** Replicas that have taken part, as far as the one that answers knows. */
  readonly met?: readonly number[];
  /** Every replica that ever had a vote. Only real hosts send it. */
  readonly voted?: readonly number[];
  /** The replica's commit index. Only real hosts send it. */
  readonly commitIndex?: number;
}

/** One attempt to give the group other members; answered when they are in force, or refused by name. */
export interface ChangeRequest {
  readonly type: 'change';
  readonly boot: number;
  readonly attempt: number;
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  /** Where all of them are, and the present members too; '' in worlds. */
  readonly hosts: string;
  /** The `since` of the members that these replace, so that a late copy does not undo a newer change. */
  readonly replaces: number;
  /** How long new voters may take to get the log. */
  readonly withinUs: number;
}

/**
 * The response to one attempt, once its entry is applied. Each attempt of a request gets its own response.
 */
export interface ReplyMessage {
  readonly type: 'reply';
  readonly boot: number;
  readonly attempt: number;
  readonly value: unknown;
  readonly place: number;
}

/** This attempt did not enter the log here. `code` says why (`CoreErrorCode`); `leader` is −1 if unknown. */
export interface Refusal {
  readonly type: 'refusal';
  readonly boot: number;
  readonly attempt: number;
  readonly code: string;
  readonly leader: number;
}

/** Clients and replicas send each other these messages. */
export type ClientMessage =
  | Hello
  | Welcome
  | Request
  | ReadRequest
  | TransferRequest
  | MembersRequest
  | ChangeRequest
  | ReplyMessage
  | Refusal;
