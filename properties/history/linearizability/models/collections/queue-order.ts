/**
 * Makes queues cheap to search: no order of concurrent enqueues has to be chosen. The queue is a *set* of
 * values, each with the interval of its enqueue. A dequeue may take a value unless the enqueue of another
 * value in the set returned before that of the first was called.
 *
 * Proof that this accepts exactly the linearizable histories. Given an order of operations under that rule,
 * let the enqueue of each value v take effect at the latest of these: the calls of the enqueues of all values
 * that are dequeued no later than v, and the last empty answers before these in the given order. This point
 * lies within the interval of v's enqueue (otherwise the rule was broken when the first of the two values was
 * dequeued), and before its dequeue. So the enqueues have the order of the dequeues, and the queue is empty
 * where an answer says so. Conversely, a queue never returns a value while one that certainly precedes it is
 * still inside. (Compare the patterns of Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability
 * proofs", 2013.)
 */
import { countWhile } from '../../../../../core/text/count-while.ts';
import { countAt } from '../../../../map-entries.ts';
import type { Operation } from '../../../history.ts';
import { isSameValue, nameOfValue } from '../json-value.ts';

/** A value in the queue. If the queue is a set, with the interval of its enqueue. */
export interface Queued {
  readonly value: unknown;
  readonly interval?: EnqueueInterval;
}

/** When an enqueue was called and returned. Infinity: not known to have returned. */
export interface EnqueueInterval {
  /** The position of the enqueue in the history. */
  readonly position: number;
  readonly from: number;
  readonly by: number;
  /** A response shows that exactly this value was dequeued. */
  readonly claimed: boolean;
}

/** Adds a value to the set, which is sorted into an order in which the values may be dequeued. */
export function withQueued(queued: readonly Queued[], one: Queued): readonly Queued[] {
  const at = queued.findIndex((other) => comesBefore(one.interval!, other.interval!));
  return at < 0 ? [...queued, one] : [...queued.slice(0, at), one, ...queued.slice(at)];
}

function comesBefore(a: EnqueueInterval, b: EnqueueInterval): boolean {
  return a.by === b.by ? a.position < b.position : a.by < b.by;
}

/** The possible sets after a dequeue was answered `value`; `undefined`: unknown. */
export function afterDequeue(queued: readonly Queued[], value: unknown): readonly (readonly Queued[])[] {
  // The value whose enqueue returned first comes first.
  const returned = queued[0]?.interval?.by ?? Infinity;
  const rest: (readonly Queued[])[] = [];
  const tried = new Set<string | number>();
  for (const one of queued) {
    const interval = one.interval!;
    if (returned < interval.from) continue;
    if (value === undefined ? interval.claimed : !isSameValue(one.value, value)) continue;
    // If values are equal, take the one that can block others most. Taking the other one later is never
    // harder.
    if (tried.has(nameOfValue(one.value))) continue;
    tried.add(nameOfValue(one.value));
    rest.push(queued.filter((other) => other !== one));
    if (value !== undefined) break;
  }
  return rest;
}

interface QueueOp {
  readonly f: string;
  readonly value?: unknown;
}

/**
 * Adds to each enqueue its interval. It also lets the enqueue take effect at once if no dequeue may have
 * found the queue empty meanwhile: a value that is present early blocks nothing. Leaves out enqueues of
 * unknown result whose value no answer shows.
 *
 * @param doubted position of an operation whose answer must not be used; −1: none
 */
export function foreseeOrder(operations: readonly Operation[], doubted: number): readonly Operation[] {
  const enqueues = new Map<string | number, number>();
  const shown = new Set<string | number>();
  const claims = new Set<string | number>();
  const empties: Operation[] = [];
  operations.forEach((o, position) => {
    const op = o.op as QueueOp;
    if (op.f === 'enqueue') countAt(enqueues, nameOfValue(op.value));
    else if (o.value === null) empties.push(o);
    else if (o.value !== undefined) {
      const name = nameOfValue(o.value);
      shown.add(name);
      if (o.outcome === 'ok' && position !== doubted) claims.add(name);
    }
  });
  const disturbed = disturbances(empties);
  return operations.map((o, position) => {
    const op = o.op as QueueOp;
    if (op.f !== 'enqueue') return o;
    const name = nameOfValue(op.value);
    if (o.outcome !== 'ok' && !shown.has(name)) return { ...o, op: { ...op, useless: true } };
    const interval: EnqueueInterval = {
      position,
      from: o.invokedAt,
      by: o.completedAt,
      claimed: enqueues.get(name) === 1 && claims.has(name),
    };
    const atOnce = o.outcome === 'ok' && !disturbed(o);
    return { ...o, op: { ...op, interval }, completedAt: atOnce ? o.invokedAt : o.completedAt };
  });
}

/** A test whether an operation was concurrent with any of these. */
function disturbances(empties: readonly Operation[]): (operation: Operation) => boolean {
  const sorted = [...empties].sort((a, b) => a.invokedAt - b.invokedAt);
  const doneBy: number[] = [];
  for (const { completedAt } of sorted) doneBy.push(Math.max(completedAt, doneBy.at(-1) ?? -Infinity));
  return ({ invokedAt, completedAt }) => {
    const begun = countWhile(sorted.length, (i) => sorted[i]!.invokedAt <= completedAt);
    return begun > 0 && doneBy[begun - 1]! >= invokedAt;
  };
}
