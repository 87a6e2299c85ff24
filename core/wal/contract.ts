/** The log on disk takes and returns these types. */
import type { CoreError } from '../errors.ts';
import type { Disk, FileHandle } from '../ports.ts';
import type { Entry } from '../raft/entry.ts';
import type { Snapshot } from '../raft/messages.ts';

/** The disk of a log. A host with many logs offers more than a plain disk does. */
export interface LogDisk extends Disk {
  /**
   * Appends `bytes[0, length)` and makes them durable with an fsync that other logs share. Completion:
   * `Process.synced(token, error)`.
   *
   * The file's name and its earlier bytes must be durable. From now on the file may only grow, and may be
   * removed once other durable files replace it. Damage may take these bytes without a trace in the file;
   * then the folder gets the file `lostWritesName`.
   * @throws DiskError `EIO` | `ENOSPC`
   */
  appendShared?(file: FileHandle, bytes: Uint8Array, length: number, token: number): void;
}

/** One durable step of Raft, with one fsync: term and vote, then a truncation, then entries. */
export interface WriteBatch {
  readonly term: number;
  /** Replica voted for in `term`, −1 for none. */
  readonly votedFor: number;
  /** Entries from this index on are removed first; 0: none are. */
  readonly truncateFrom: number;
  /** The entries follow the last entry after the truncation, without a gap. */
  readonly entries: readonly Entry[];
}

/** The part of Raft's state that the log on disk must agree with (core/raft/state.ts). */
export interface WrittenState {
  readonly term: number;
  readonly votedFor: number;
  readonly termDurable: boolean;
  readonly log: { readonly base: number };
  readonly issuedIndex: number;
  readonly writePending: boolean;
  readonly inFlight: object | null;
  readonly installing: object | null;
}

/** A log holds term, vote, and entries base + 1 … base + entries.length. */
export interface KeptLog {
  readonly term: number;
  /** −1 for none. */
  readonly votedFor: number;
  readonly base: number;
  readonly baseTerm: number;
  readonly entries: readonly Entry[];
}

/** The state after recovery. */
export interface RecoveredLog extends KeptLog {
  readonly entries: Entry[];
  /** The newest good snapshot, if any; its index ≥ base. */
  readonly snapshot: Snapshot | null;
  /**
   * The replica has lost acknowledged entries, now or before an earlier start, and does not vote until it has
   * rejoined.
   */
  readonly repairing: boolean;
  /** Damage that was found at this start, even if nothing is lost. */
  readonly damage: CoreError | null;
}

/** The end of a log that recovery has cut, because it looks like an interrupted write. */
export interface DiscardedTail {
  /** The number of its segment. */
  readonly file: number;
  readonly bytes: number;
  /** The entries and the new vote in it, as far as the headers of its records can be read. */
  readonly indexes: readonly number[];
  readonly vote: Pick<KeptLog, 'term' | 'votedFor'> | null;
  /** A header cannot be read, so there may have been more. */
  readonly hasBadHeader: boolean;
  /** The index of the last entry that is kept. */
  readonly lastKept: number;
}

/** The result of a completed fsync. */
export type WalEvent =
  /** Recovery's own writes are durable, so the replica may vote and acknowledge. */
  | { readonly kind: 'ready' }
  /** The batch of the last `write` is durable. */
  | { readonly kind: 'written' }
  /** The snapshot of the last `saveSnapshot` is durable. */
  | { readonly kind: 'snapshotSaved'; readonly index: number; readonly term: number }
  /** The log of the last `rebase` is durable, and older segments and snapshots are removed. */
  | { readonly kind: 'rebased'; readonly base: number }
  /** The log of the last `rejoin` is durable, without the mark of a repair. */
  | { readonly kind: 'rejoined' };
