/**
 * Finds out whether a history is wrong only because its object already held a value before the first
 * operation.
 */
import type { Operation } from '../history.ts';
import { componentsOf } from './components.ts';
import { startingWith } from './first-value.ts';
import type { AnyModel } from './model.ts';
import { textOf } from './models/json-value.ts';
import { search } from './search.ts';

/** The greatest number of values to try. */
const triesMax = 4;

/** The greatest number of states to visit when finding those in which the wrong answer was tried. */
const statesPerExplanationMax = 200_000;

/**
 * The initial value that makes the whole history linearizable; `undefined`: none is known.
 *
 * @param whole the history of all keys
 * @param component the operations on the key of the violation, prepared
 */
export function missingFirstValue(
  model: AnyModel,
  whole: readonly Operation[],
  component: readonly Operation[],
  maxStates: number,
): unknown {
  const { firstValue } = model;
  if (firstValue === undefined) return undefined;
  const without = { aim: false, hiding: false, hindsight: false };
  const reported = search(model, component, Math.min(maxStates, statesPerExplanationMax), without);
  if (reported.verdict !== 'violation') return undefined;
  const { op, value: answer } = component[reported.failed]!;
  const suggested = new Map<string, unknown>();
  for (const found of reported.possible) {
    const value = firstValue.suggestedBy(op, answer, found);
    if (value !== undefined && firstValue.stateOf(value) !== null) suggested.set(textOf(value), value);
  }
  return [...suggested.values()].slice(0, triesMax).find((value) => {
    const started = startingWith(model, value);
    // The key of the violation alone rules out most values.
    return (
      isLinearizable(started, component, maxStates) &&
      isLinearizable(started, model.prepare?.(whole) ?? whole, maxStates)
    );
  });
}

/** @param prepared see `Model.prepare` */
function isLinearizable(model: AnyModel, prepared: readonly Operation[], maxStates: number): boolean {
  let left = maxStates;
  return componentsOf(model, prepared).every((component) => {
    if (left < 1) return false;
    const { verdict, states } = search(model, component.operations, left);
    left -= states;
    return verdict === 'ok';
  });
}
