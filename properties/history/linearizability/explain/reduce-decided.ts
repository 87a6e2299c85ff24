/** Reduces a history that `decide` has refuted to the operations that matter. */
import type { Operation } from '../../history.ts';
import { searchBriefly, searchWindows, type Refutation } from '../search/decide.ts';
import type { AnyModel } from '../model.ts';
import { isSameValue } from '../models/json-value.ts';
import type { OnProgress } from '../search/progress.ts';
import { reduce, type Reduced } from './reduce.ts';
import { search } from '../search/search.ts';
import { triesEveryState } from '../search/techniques.ts';
import { replacesState, windowAround, type Window } from './window.ts';

/** The budget of a search of a window, unless the verdict has needed more. */
const windowStatesMax = 20_000;
/** All attempts to leave operations out of a window may cost as much as this many searches. */
const shrinkingPerSearch = 10;

/**
 * @param operations the whole component
 * @returns `null` if the violation was not found again
 */
export function reduceDecided(
  model: AnyModel,
  operations: readonly Operation[],
  refutation: Refutation,
  maxStates: number,
  onProgress?: OnProgress,
): Reduced | null {
  const { failed, monitored } = refutation;
  const part = refutation.part ?? partThatSearchRefutes(model, operations, failed, maxStates);
  if (part?.operations === operations) return reduce(model, operations, maxStates, onProgress);
  const order = monitored?.order;
  if (part === null) {
    const proof = asRecorded(monitored?.violation?.proof ?? [], operations);
    return { operations: proof, failed, possible: [], supposed: [], isAll: false, order };
  }
  const budget = Math.min(maxStates, Math.max(windowStatesMax, refutation.states));
  const reduceWithin = (some: Window, states: number): Reduced | null =>
    reduce(model, some.operations, states, onProgress, shrinkingPerSearch * budget);
  let window = part;
  let reduced = reduceWithin(part, budget);
  if (reduced !== null && isBlamedEarly(model, reduced.failed)) {
    window = windowOfWrongRead(model, part, reduced.failed, Math.min(budget, windowStatesMax)) ?? part;
    reduced = reduceWithin(window, window === part ? maxStates : budget);
  }
  if (reduced === null) return null;
  const proof = [
    ...lastWriteShown(model, operations, reduced.failed, window.operations),
    ...(window.opening === null ? [] : [window.opening]),
    ...reduced.operations,
  ];
  const states = statesFound(model, operations, reduced.failed, Math.min(maxStates, windowStatesMax));
  return { failed: reduced.failed, operations: asRecorded(proof, operations), ...states, order };
}

/** With `foresee`, a write fails in place of the later read that is wrong. */
function isBlamedEarly(model: AnyModel, { op, value }: Operation): boolean {
  return model.foresee !== undefined && model.readOnly?.(op, value) !== true;
}

/** The window of the first later read that is wrong whatever the other reads have returned. */
function windowOfWrongRead(
  model: AnyModel,
  window: Window,
  write: Operation,
  maxStates: number,
): Window | undefined {
  const reads = window.operations
    .filter((o) => o.outcome === 'ok' && o.completedAt > write.invokedAt && !isBlamedEarly(model, o))
    .sort((a, b) => a.completedAt - b.completedAt);
  for (const read of reads) {
    const { operations, opening } = windowAround(model, window.operations, read.completedAt, 0);
    if (search(model, operations, maxStates).verdict === 'violation')
      return { operations, opening: opening ?? window.opening };
  }
  return undefined;
}

/**
 * The states that the failed operation can have found. Those of the refuted window do not count, because it
 * may have left out writes that certainly took effect.
 */
function statesFound(
  model: AnyModel,
  operations: readonly Operation[],
  failed: Operation,
  maxStates: number,
): Pick<Reduced, 'possible' | 'supposed' | 'isAll'> {
  const window = windowAround(model, operations, failed.completedAt, 0, true).operations;
  const position = window.indexOf(failed);
  const result = search(model, window, maxStates, triesEveryState, undefined, position);
  if (result.verdict !== 'violation' || result.failed !== position)
    return { possible: [], supposed: [], isAll: false };
  // A cas that overlaps the opening write is optional in the window, though it has returned.
  const returned = new Set(operations.filter((o) => o.completedAt < failed.completedAt).map(({ id }) => id));
  const { possible, supposed } = result;
  return window.some((o) => o.outcome !== 'ok' && returned.has(o.id))
    ? { possible: [...possible, ...supposed], supposed: [], isAll: true }
    : { possible, supposed, isAll: true };
}

/** Only a search can list the states that the failed operation could have found, so one is tried. */
function partThatSearchRefutes(
  model: AnyModel,
  operations: readonly Operation[],
  failed: Operation,
  maxStates: number,
): Window | null {
  const brief = searchBriefly(model, operations, maxStates);
  if (brief.verdict === 'ok') throw new Error('invariant broken: the search accepts what a monitor refutes.');
  if (brief.verdict === 'violation') return brief.part;
  const local = searchWindows(model, operations, failed.completedAt, Math.min(maxStates, windowStatesMax));
  return local.verdict === 'violation' && local.failed.id === failed.id ? local.part : null;
}

/**
 * The last write before the window whose value the wrong response shows. Without it, the proof would look
 * like a read of a value that nobody wrote.
 */
function lastWriteShown(
  model: AnyModel,
  operations: readonly Operation[],
  failed: Operation,
  window: readonly Operation[],
): readonly Operation[] {
  const { hindsight } = model;
  const shown = hindsight?.shows(failed.op, failed.value);
  if (shown === undefined) return [];
  const inWindow = new Set(window.map(({ id }) => id));
  const write = operations.findLast(
    (o) =>
      o.completedAt < failed.invokedAt &&
      !inWindow.has(o.id) &&
      isSameValue(hindsight?.leaves(o.op), shown) &&
      replacesState(model, o),
  );
  return write === undefined ? [] : [write];
}

/** A window has optional copies of some operations. */
function asRecorded(some: readonly Operation[], operations: readonly Operation[]): readonly Operation[] {
  const ids = new Set(some.map(({ id }) => id));
  return operations.filter(({ id }) => ids.has(id));
}
