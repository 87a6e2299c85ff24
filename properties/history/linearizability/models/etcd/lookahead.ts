/**
 * Estimates which write of unknown outcome has created a revision. If the key a has version 3 now, is put
 * once more, and is then read with version 5, a write that puts a is the best guess. A wrong guess may be
 * noticed only after several more guesses, whose combinations the search would then have to try. The estimate
 * decides only what is tried first, so it cannot change a verdict.
 */
import { countWhile } from '../../../../../core/text/count-while.ts';
import { intervalOf } from './read-range.ts';
import { hasRevision, revisionRead, stepsOf } from './requests.ts';
import type { AtRevision, EtcdOperation, EtcdRequest } from './requests.ts';
import { contains, holdingOf, isBefore, type Holding, type Store } from './store.ts';

/** The version that a key should have for the next response about it to fit. 0: the key should not exist. */
type Need = number | 'to exist' | 'nothing';

/** The number of operations that are searched for a response about a key. */
const horizon = 200;

export class Lookahead {
  /** The operations with a revision, sorted by the revision of the store that they have found. */
  readonly #timeline: readonly { readonly found: number; readonly operation: AtRevision }[];
  readonly #claimed: ReadonlySet<number>;
  /** By lease: the last revision at which it is known to have existed. */
  readonly #leasesUntil = new Map<string, number>();
  readonly #needs = new Map<string, Need>();

  /** @param claimed the revisions that are known to have been created by a write with a response */
  constructor(operations: readonly EtcdOperation[], claimed: ReadonlySet<number>) {
    this.#claimed = claimed;
    this.#timeline = operations
      .filter(hasRevision)
      .map((operation) => ({ found: revisionRead(operation), operation }))
      .sort((a, b) => a.found - b.found || a.operation.value.revision - b.operation.value.revision);
    for (const { found, operation } of this.#timeline) {
      for (const step of stepsOf(operation.op, operation.value)) {
        if (step.f === 'put' && step.lease !== undefined) this.#leasesUntil.set(step.lease, found);
      }
    }
  }

  /** How many more writes the later responses need after the request than before it. Lower is better. */
  costOf(request: EtcdRequest, before: Store, after: Store): number {
    const isRevoke = request.f === 'leaseRevoke';
    if (isRevoke && (this.#leasesUntil.get(request.lease) ?? 0) >= after.revision) return Infinity;
    let cost = 0;
    for (const { key } of isRevoke ? before.slots : stepsOf(request)) {
      const [was, is] = [holdingOf(before, key), holdingOf(after, key)];
      if (was === is) continue;
      const need = this.#needs.getOrInsertComputed(`${after.revision} ${key}`, () =>
        this.#needOf(key, after.revision),
      );
      cost += writesBetween(is, need) - writesBetween(was, need);
    }
    return cost;
  }

  #needOf(key: string, revision: number): Need {
    const from = countWhile(this.#timeline.length, (i) => this.#timeline[i]!.found < revision);
    let puts = 0;
    for (const { operation } of this.#timeline.slice(from, from + horizon)) {
      const { op, value } = operation;
      for (const [i, step] of (op.f === 'range' ? [op] : stepsOf(op, value)).entries()) {
        const { kvs, count, deleted } = value.results?.[i] ?? value;
        if (step.f === 'put' && step.key === key) puts += 1;
        if (step.f === 'delete' && step.key === key)
          return puts > 0 ? 'nothing' : deleted === 0 ? 0 : 'to exist';
        if (step.f !== 'range' || kvs === undefined || !contains(intervalOf(step), key)) continue;
        const shown = kvs.find((one) => one.key === key);
        if (shown === undefined) {
          if (count === kvs.length || isBefore(key, kvs.at(-1)?.key ?? key)) return puts > 0 ? 'nothing' : 0;
          continue;
        }
        if (shown.modRevision > revision && !this.#claimed.has(shown.modRevision)) puts += 1;
        if (shown.version !== undefined) return Math.max(0, shown.version - puts);
        return puts > 0 ? 'nothing' : 'to exist';
      }
    }
    return 'nothing';
  }
}

function writesBetween(holding: Holding, need: Need): number {
  if (need === 'nothing' || holding === undefined) return 0;
  if (need === 'to exist') return holding === null ? 1 : 0;
  const version = holding === null ? 0 : (holding.version ?? Math.max(1, need));
  // A version falls only if the key is deleted and created again.
  return version <= need ? need - version : 1 + need;
}
