/** What the checker finds, by the numbers of `TransactionTable`. `explain.ts` puts it into words. */
import type { OddRead } from './transaction-table.ts';

/**
 * `from` must come before `to`, because:
 *
 * - `ww`: `to` has written `version` over a write of `from`;
 * - `wr`: `to` has read `version`, which `from` wrote;
 * - `rw`: `from` has missed `version`, which `to` wrote. This is an anti-dependency;
 * - `process`, `realtime`: `to` began after `from` had ended, in the same process or in any.
 */
export interface Dependency {
  readonly type: 'ww' | 'wr' | 'rw' | 'process' | 'realtime';
  readonly from: number;
  readonly to: number;
  readonly version: number;
}

/** A read that is wrong by itself, whatever the order of the transactions. */
export interface WrongRead {
  readonly kind:
    | 'aborted-read'
    | 'intermediate-read'
    | 'duplicate'
    | 'never-written'
    | 'appends-out-of-order'
    | 'own-write-missed'
    | 'own-later-write'
    | 'non-repeatable-read';
  readonly reader: number;
  readonly version: number;
}

export interface Cycle {
  readonly kind: 'cycle' | 'lost-update';
  readonly dependencies: readonly Dependency[];
  /** The history does not show the order of some writes, but each order has a cycle. This is one of them. */
  readonly isOneOfSeveral?: boolean;
}

export type Anomaly = WrongRead | Cycle | ({ readonly kind: 'incompatible-order' } & OddRead);

/** Read committed allows these two. Every level forbids the other kinds that are no cycles. */
export function isAllowedByReadCommitted({ kind }: Anomaly): boolean {
  return kind === 'lost-update' || kind === 'non-repeatable-read';
}
