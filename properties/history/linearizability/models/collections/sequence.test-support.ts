/** Short histories written by hand. */
import type { Operation } from '../../../history.ts';
import { checkLinearizable } from '../../check.ts';
import type { CheckResult } from '../../check.ts';
import type { Model } from '../../model.ts';

/** A request and its answer; `undefined`: there was none. */
export type Step = readonly [op: object, answer?: unknown];

/** Sequential operations. */
export function oneByOne(...steps: readonly Step[]): Operation[] {
  return steps.map(([op, value], id) =>
    operation(id, 2 * id, value === undefined ? Infinity : 2 * id + 1, op, value),
  );
}

/** One operation. Its result is unknown if it never completed. */
export function operation(id: number, from: number, by: number, op: object, value?: unknown): Operation {
  const outcome = by === Infinity ? 'info' : 'ok';
  return { id, process: id, op, invokedAt: from, completedAt: by, outcome, value, place: 0 };
}

/** The checker's result for a history. */
export function verdictOf<State, Op, Value>(
  model: Model<State, Op, Value>,
  history: readonly Operation[],
): CheckResult {
  return checkLinearizable(model, history as readonly Operation<Op, Value>[]) as CheckResult;
}

/** The verdict on sequential operations. */
export function verdict<State, Op, Value>(model: Model<State, Op, Value>, ...steps: readonly Step[]): string {
  return verdictOf(model, oneByOne(...steps)).verdict;
}
