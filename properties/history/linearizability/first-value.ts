/**
 * Objects that held a value before the first operation of a history, because the service was already in use.
 */
import { hasReachesToProve, withProvedReaches } from './bad-model.ts';
import { comparableJson } from './models/json-value.ts';
import type { AnyModel, Model } from './model.ts';
import type { HindsightRules } from './search-hints.ts';

/** Objects of this model cannot start with this value. */
export class BadFirstValue extends Error {
  readonly code = 'BAD_FIRST_VALUE';
  /** How to correct it. */
  readonly next: string;
  constructor(model: AnyModel, value: unknown) {
    const what = model.firstValue?.what;
    const next =
      what === undefined ? 'Objects of this model always begin empty.' : `Its first value is ${what}.`;
    super(`a ${model.name} cannot begin with ${comparableJson(value)}. ${next}`);
    this.name = 'BadFirstValue';
    this.next = next;
  }
}

/**
 * The same model with another initial value for each object.
 *
 * @throws BadFirstValue if the model does not allow this value
 */
export function startingWith<State, Op, Value>(
  model: Model<State, Op, Value>,
  value: unknown,
): Model<State, Op, Value> {
  const state = model.firstValue?.stateOf(value) ?? null;
  if (state === null) throw new BadFirstValue(model as AnyModel, value);
  const started: Model<State, Op, Value> = {
    ...model,
    init: () => state,
    ...(model.hindsight !== undefined && {
      hindsight: butFor(model.firstValue?.shown?.(value) ?? value, model.hindsight),
    }),
  };
  return model.reaches === undefined || hasReachesToProve(model as AnyModel)
    ? started
    : withProvedReaches(started);
}

/** An answer that shows the initial value proves no write, even if a write has the same value. */
function butFor<Op, Value>(first: unknown, rules: HindsightRules<Op, Value>): HindsightRules<Op, Value> {
  const name = comparableJson(first);
  const written = (value: unknown): unknown => (comparableJson(value) === name ? undefined : value);
  return {
    ...rules,
    leaves: (op) => written(rules.leaves(op)),
    shows: (op, answer) => written(rules.shows(op, answer)),
  };
}
