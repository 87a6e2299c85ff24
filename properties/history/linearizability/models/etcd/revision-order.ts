/** Where a history of etcd starts, and whether it has enough writes for its revisions. */
import { countWhile } from '../../../../../core/text/count-while.ts';
import { createsRevision, hasRevision, revisionBefore } from './requests.ts';
import type { EtcdOperation } from './requests.ts';

/** The revision of the store when the history starts, as far as its responses show. */
export function startOf(operations: readonly EtcdOperation[]): number {
  let start = Infinity;
  for (const one of operations) {
    if (hasRevision(one)) start = Math.min(start, revisionBefore(one.op, one.value));
  }
  return Math.max(1, start);
}

/** The revisions that a write is known to have created. */
export function claimedRevisions(operations: readonly EtcdOperation[]): ReadonlySet<number> {
  const writes = operations
    .filter(hasRevision)
    .filter(({ op, value }) => createsRevision(op, value) === 'yes');
  return new Set(writes.map(({ value }) => value.revision));
}

/** A rise of the revision from `from` to `to`, for which the history has too few writes. */
export interface RevisionJump {
  readonly from: number;
  readonly to: number;
}

/**
 * The first rise that the writes cannot explain, even if each one of unknown outcome that had begun by then
 * has created a revision.
 */
export function firstJump(operations: readonly EtcdOperation[]): RevisionJump | null {
  const claimed = claimedRevisions(operations);
  const spare = operations
    .filter((one) => {
      const creates = createsRevision(one.op, one.value);
      return hasRevision(one) ? creates === 'maybe' : creates !== 'no';
    })
    .map(({ invokedAt }) => invokedAt)
    .sort((a, b) => a - b);
  let from = startOf(operations);
  let unclaimed = 0;
  const byRevision = operations
    .filter(hasRevision)
    .sort((a, b) => a.value.revision - b.value.revision || a.completedAt - b.completedAt);
  for (const { value, completedAt } of byRevision) {
    const to = value.revision;
    if (to <= from) continue;
    unclaimed += to - from - (claimed.has(to) ? 1 : 0);
    if (unclaimed > countWhile(spare.length, (i) => spare[i]! <= completedAt)) return { from, to };
    from = to;
  }
  return null;
}
