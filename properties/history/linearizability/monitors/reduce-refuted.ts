/**
 * Reduces a history that a monitor has refuted to the operations that matter, as `reduce` does for others.
 */
import type { Operation } from '../../history.ts';
import type { Linearization } from '../search/linearize.ts';
import type { AnyModel } from '../model.ts';
import { reduce, type Reduced } from '../explain/reduce.ts';
import { search } from '../search/search.ts';
import type { Refuted } from './monitor.ts';

/**
 * A longer order is not reported. Reports replay it to show states, and each step of a model copies the whole
 * collection, so that would take quadratic time.
 */
const prefixMax = 5_000;

/**
 * A short history is searched as well, within these limits, because only a search can list the states that
 * the failed operation could have found.
 */
const searched = { operationsMax: 200, statesMax: 10_000 };
/** States of a history this short are cheap, so its search gets the whole budget. */
const tinyMax = 30;
/** If a search leaves more operations than this, the proof of the monitor is shown in their place. */
const readableMax = 24;

/**
 * @param operations the component that the monitor has refuted
 * @param refused its operations that are recorded as failed
 */
export function reduceRefuted(
  model: AnyModel,
  operations: readonly Operation[],
  refuted: Refuted,
  refused: readonly Operation[],
  maxStates: number,
): Reduced {
  const { element, history } = refuted.proof(refused);
  const byId = new Map(history.map((o) => [o.id, o]));
  const proof = operations.flatMap(({ id }) => byId.get(id) ?? []);
  const budget = operations.length <= tinyMax ? maxStates : Math.min(maxStates, searched.statesMax);
  const reduced = refuted.isExplained === true ? null : reduceBySearch(model, operations, budget);
  if (reduced !== null) {
    const isProofBetter = reduced.operations.length > readableMax && byId.has(reduced.failed.id);
    return isProofBetter ? { ...reduced, operations: proof } : reduced;
  }
  return {
    operations: proof,
    failed: refuted.failed,
    possible: [],
    supposed: [],
    isAll: false,
    monitored: { element, prefix: prefixOf(model, refuted.order()) },
  };
}

/** `null` if the history is too long, or the search does not decide within the budget. */
function reduceBySearch(model: AnyModel, operations: readonly Operation[], budget: number): Reduced | null {
  if (operations.length > searched.operationsMax) return null;
  const { verdict } = search(model, operations, budget);
  if (verdict === 'ok')
    throw new Error('invariant broken: the search accepts a history that a monitor refutes.');
  if (verdict !== 'violation') return null;
  return reduce(model, operations, budget, undefined, operations.length <= tinyMax ? undefined : budget);
}

function prefixOf(model: AnyModel, order: readonly Operation[] | null): Linearization | null {
  if (order === null || order.length > prefixMax) return null;
  let state = model.init();
  for (const { id, op, value } of order) {
    state = model.step(state, op, value);
    if (state === null)
      throw new Error(`invariant broken: the model refuses operation ${id} in a monitor's order.`);
  }
  return { order, state };
}
