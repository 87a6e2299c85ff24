/** A log entry: what Raft replicates, the log on disk keeps, and the machine applies. */
import type { EntryKind } from '../observe.ts';

/**
 * Immutable, so the replicas of a simulated world can share it by reference. `body` is what stands on disk
 * and what `sum` (CRC32C of body) covers; `command` is body decoded.
 */
export interface Entry {
  /** From 1, without gaps. */
  readonly index: number;
  /** The term of the leader that appended it. */
  readonly term: number;
  readonly kind: EntryKind;
  readonly body: Uint8Array;
  readonly sum: number;
  /** Decoded body of a command or configuration; `null` for a noop. */
  readonly command: unknown;
}

/** Entries that are decoded as they are iterated. Later changes of the log do not affect them. */
export interface LazyEntries extends Iterable<Entry> {
  readonly length: number;
}
