/** The changes that a watch reports. */
import type { RegisterValue } from './registers/registers.ts';

/** A key was written or removed by the log entry `index`. That is also the version of a written key. */
export type KeyChange =
  | { readonly type: 'put'; readonly index: number; readonly key: string; readonly value: RegisterValue }
  | { readonly type: 'delete'; readonly index: number; readonly key: string };

/** A lock was granted, or became free, by the log entry `index`. */
export type LockChange =
  | {
      readonly type: 'acquired';
      readonly index: number;
      readonly lock: string;
      readonly holder: string;
      readonly token: number;
    }
  | { readonly type: 'freed'; readonly index: number; readonly lock: string; readonly token: number };

/** One entry of the log may make several changes, which share its index. */
export type Change = KeyChange | LockChange;

/** A watch follows one key, all keys with a prefix, or one lock. */
export type WatchSubject = { readonly key: string } | { readonly prefix: string } | { readonly lock: string };

/** The response to the query `changes`. */
export interface ChangeBatch {
  readonly changes: readonly Change[];
  /** The others did not fit into one message. Without it, the batch is complete up to its reply's place. */
  readonly more?: boolean;
}

export function concerns(subject: WatchSubject, change: Change): boolean {
  const { key, prefix, lock } = subject as { key?: string; prefix?: string; lock?: string };
  if ('lock' in change) return change.lock === lock;
  return change.key === key || (prefix !== undefined && change.key.startsWith(prefix));
}
