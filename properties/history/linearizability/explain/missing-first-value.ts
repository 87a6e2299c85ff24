/**
 * Finds out whether a history is wrong only because its object already held a value before the first
 * operation.
 */
import type { Operation } from '../../history.ts';
import { componentsOf } from '../search/components.ts';
import { decide } from '../search/decide.ts';
import { startingWith } from '../first-value.ts';
import type { AnyModel } from '../model.ts';
import { comparableJson } from '../models/json-value.ts';
import type { OnProgress } from '../search/progress.ts';
import { search } from '../search/search.ts';
import { triesEveryState } from '../search/techniques.ts';
import { replacesState } from './window.ts';

/** The greatest number of values to try. */
const triesMax = 4;

/** The operations of a history that is always searched. */
const shortMax = 100;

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
  failed: Operation,
  maxStates: number,
  onProgress?: OnProgress,
): unknown {
  const { firstValue } = model;
  if (firstValue === undefined) return undefined;
  // After such a write, the initial value has left hardly any trace, so a long search is not worth its time.
  const isOverwritten = component.some((o) => o.completedAt < failed.invokedAt && replacesState(model, o));
  if (isOverwritten && component.length > shortMax) return undefined;
  const reported = search(model, component, Math.min(maxStates, statesPerExplanationMax), triesEveryState);
  if (reported.verdict !== 'violation') return undefined;
  const { op, value: answer } = component[reported.failed]!;
  const suggested = new Map<string, unknown>();
  for (const found of reported.possible) {
    const value = firstValue.suggestedBy(op, answer, found);
    if (value !== undefined && firstValue.stateOf(value) !== null)
      suggested.set(comparableJson(value), value);
  }
  return [...suggested.values()].slice(0, triesMax).find((value) => {
    const started = startingWith(model, value);
    // The key of the violation alone rules out most values.
    return (
      isLinearizable(started, component, maxStates, onProgress) &&
      isLinearizable(started, model.prepare?.(whole) ?? whole, maxStates, onProgress)
    );
  });
}

/** @param prepared see `Model.prepare` */
function isLinearizable(
  model: AnyModel,
  prepared: readonly Operation[],
  maxStates: number,
  onProgress?: OnProgress,
): boolean {
  const budget = { shortcuts: maxStates, fullSearch: maxStates };
  return componentsOf(model, prepared).every(
    ({ operations }) => decide(model, operations, budget, onProgress).verdict === 'ok',
  );
}
