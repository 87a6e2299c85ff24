/**
 * Parts of a history of etcd that are easier to explain than the whole. If such a part has no valid order,
 * the whole has none either. A *tail* is the history from some revision on, in a store about which nothing is
 * known.
 */
import type { Budget } from './guesser.ts';
import { hasRevision, type EtcdOperation } from './requests.ts';
import { searchByRevision, type RevisionSearch } from './revision-search.ts';
import { optional } from '../../explain/window.ts';

/** Operations without a valid order, and the search that has shown that. */
export interface Refutation {
  readonly operations: readonly EtcdOperation[];
  readonly search: Exclude<RevisionSearch, { verdict: 'ok' }>;
}

/** A longer tail has more guesses, so it is rarely decided if several shorter ones were not. */
const undecidedTailsMax = 3;

/** Tries tails that start just after the revision `reached`, and then further and further before it. */
export function refutedTail(
  operations: readonly EtcdOperation[],
  reached: number,
  budget: Budget,
  patience: number,
): Refutation | null {
  const shown = new Set(operations.filter(hasRevision).map(({ value }) => value.revision));
  // A tail from revision 2 would start with an empty store, and so lack the leases that were granted before.
  const starts = [...shown]
    .filter((revision) => revision > 2 && revision <= reached + 1)
    .sort((a, b) => b - a);
  let undecided = 0;
  for (let back = 0; back < starts.length && undecided < undecidedTailsMax; back += 1 + (back >>> 1)) {
    const tail = tailFrom(operations, starts[back]!);
    const search = searchByRevision(tail, budget, patience);
    if (search.verdict === 'violation') return { operations: tail, search };
    if (search.verdict === 'undecided') undecided += 1;
  }
  return null;
}

/** Leaves out the operations that are known to have taken effect before the store reached `revision`. */
function tailFrom(operations: readonly EtcdOperation[], revision: number): readonly EtcdOperation[] {
  const lastInvocation = operations
    .filter((one) => hasRevision(one) && one.value.revision < revision)
    .reduce((at, { invokedAt }) => Math.max(at, invokedAt), -Infinity);
  return operations.filter((one) =>
    hasRevision(one) ? one.value.revision >= revision : one.completedAt >= lastInvocation,
  );
}

/**
 * The history when `last` returned. An operation that was still open may have taken effect, with its
 * response.
 */
export function upTo(operations: readonly EtcdOperation[], last: EtcdOperation): readonly EtcdOperation[] {
  return operations
    .filter((one) => one.invokedAt <= last.completedAt)
    .map((one) => (one.outcome === 'ok' && byReturn(one, last) > 0 ? optional(one) : one));
}

export function byReturn(a: EtcdOperation, b: EtcdOperation): number {
  return a.completedAt - b.completedAt || a.id - b.id;
}

/** Replaces the copies that `upTo` has made by the operations of `all`. */
export function asRecorded(
  some: readonly EtcdOperation[],
  all: readonly EtcdOperation[],
): readonly EtcdOperation[] {
  const byId = new Map(all.map((one) => [one.id, one]));
  return some.map(({ id }) => byId.get(id)!);
}
