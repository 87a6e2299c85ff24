/**
 * The beginning of a valid order, with the state after each operation. `linearize` alone is not enough: with
 * `foresee`, a queue leaves the order of concurrent enqueues open. So each order is replayed.
 */
import type { Operation } from '../../history.ts';
import { comparableJson } from '../models/json-value.ts';
import { linearize } from '../search/linearize.ts';
import { identityOf, type AnyModel } from '../model.ts';
import { monitorOf } from '../monitors/monitor-of.ts';
import { monitorRegister } from '../monitors/register-monitor.ts';

export interface OrderedStep {
  readonly operation: Operation;
  readonly state: unknown;
}

interface Limits {
  /** Steps of the model in each search. */
  readonly stepsMax: number;
  /** The order ends after this many operations. */
  readonly lengthMax: number;
}

const usualLimits: Limits = { stepsMax: 1_000_000, lengthMax: 2_000 };
/** Characters of one state, and of all. Without `foresee`, the possible states may grow exponentially. */
const stateSizeMax = 200_000;
const totalSizeMax = 30_000_000;

/**
 * @param operations one component that is linearizable
 * @param first an order of `linearize`, if the caller has one
 * @returns `null` if the budget has run out
 */
export function orderToShow(
  model: AnyModel,
  operations: readonly Operation[],
  { stepsMax, lengthMax }: Limits = usualLimits,
  first: readonly Operation[] | undefined = someOrder(model, operations, stepsMax),
): readonly OrderedStep[] | null {
  const steps = first === undefined ? null : replayed(bounded(model), first.slice(0, lengthMax));
  if (steps !== null) return asRecorded(steps, operations);
  const second = linearize(bounded(guidedBy(first ?? [], model)), operations, stepsMax);
  return second === null ? null : replayed(bounded(model), second.order.slice(0, lengthMax));
}

function someOrder(
  model: AnyModel,
  operations: readonly Operation[],
  stepsMax: number,
): readonly Operation[] | undefined {
  const monitored = monitorOf(model)?.(operations, stepsMax);
  if (monitored?.verdict === 'ok') return monitored.order();
  return (linearize(model, operations, stepsMax) ?? monitorRegister(model, operations))?.order;
}

/**
 * In a monitor's order, a dequeue of unknown outcome is a copy that has the value which it is assumed to
 * take.
 */
function asRecorded(steps: readonly OrderedStep[], operations: readonly Operation[]): readonly OrderedStep[] {
  const unknown = new Map(operations.filter(({ outcome }) => outcome === 'info').map((o) => [o.id, o]));
  return steps.map((step) => {
    const { id, outcome, value } = step.operation;
    return outcome === 'info' && value !== undefined
      ? { ...step, operation: unknown.get(id) ?? step.operation }
      : step;
  });
}

function replayed(model: AnyModel, order: readonly Operation[]): readonly OrderedStep[] | null {
  const steps: OrderedStep[] = [];
  let state = model.init();
  let latestInvocation = -Infinity;
  for (const operation of order) {
    state = model.step(state, operation.op, operation.value);
    if (state === null || operation.completedAt < latestInvocation) return null;
    latestInvocation = Math.max(latestInvocation, operation.invokedAt);
    steps.push({ operation, state });
  }
  return steps;
}

/** The model without `foresee`. It tries writes in the order in which responses show their values. */
function guidedBy(order: readonly Operation[], { foresee: _, ...model }: AnyModel): AnyModel {
  const { hindsight } = model;
  if (hindsight === undefined) return model;
  const answered = [...order.entries()].filter(([, o]) => o.outcome === 'ok');
  const shown = Map.groupBy(answered, ([, o]) => comparableJson(hindsight.shows(o.op, o.value)));
  return {
    ...model,
    rank(op) {
      const written = hindsight.leaves(op);
      return written === undefined ? 0 : (shown.get(comparableJson(written))?.[0]?.[0] ?? order.length);
    },
  };
}

/** The model, which refuses all steps once its states have become too large. */
function bounded(model: AnyModel): AnyModel {
  let left = totalSizeMax;
  return {
    ...model,
    step(state, op, value) {
      const next = left < 0 ? null : model.step(state, op, value);
      const size = next === null ? 0 : String(identityOf(model, next)).length;
      left -= size > stateSizeMax ? Infinity : size;
      return next;
    },
  };
}
