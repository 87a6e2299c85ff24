/**
 * Reduces a history that is not linearizable to the operations that matter. Every step is a sound relaxation:
 * it makes the history easier to explain, so if the rest still has no valid order, neither has the whole. The
 * steps are: forget operations that were invoked after the failure; drop a read; make a write optional (it
 * took effect with this result, or never); and, when nothing more can be relaxed, drop optional operations
 * that do not affect the search. Dropping a write that is not optional would invent violations, because its
 * value would seem to come from nowhere.
 */
import { countWhile } from '../../../../core/text/count-while.ts';
import type { Operation } from '../../history.ts';
import { hasReachesToProve, refuseContradiction } from '../bad-model.ts';
import { readWithWrongElement } from '../search/element-proof.ts';
import type { Linearization } from '../search/linearize.ts';
import type { AnyModel } from '../model.ts';
import type { WrongElement } from '../history-rules.ts';
import type { OnProgress } from '../search/progress.ts';
import { search } from '../search/search.ts';
import { triesEveryState } from '../search/techniques.ts';
import { optional } from './window.ts';

/** The remaining operations, and the one among them that cannot be linearized. */
export interface Reduced {
  /**
   * The original operations: treating an optional write as completed does not make the history easier to
   * explain.
   */
  readonly operations: readonly Operation[];
  readonly failed: Operation;
  /** The states in which the operation was tried after everything before it. */
  readonly possible: readonly unknown[];
  /**
   * Whether these are all such states, by description. A search that was cut short, or that uses later
   * answers, tries only some.
   */
  readonly isAll: boolean;
  /**
   * More such states, possible only if operations of unknown result, or open ones, took effect. No answer
   * confirms them.
   */
  readonly supposed: readonly unknown[];
  /** A valid order of the history before `failed` returned, if one is known already. */
  readonly order?: readonly Operation[] | undefined;
  /** The findings of a monitor, kept so that the explanation need not search for it. */
  readonly monitored?: { readonly element: WrongElement; readonly prefix: Linearization | null };
}

/**
 * Limits of the number of searches, and of the states visited in each and in all. An explanation should take
 * no more than a second.
 */
const triesMax = 400;
const statesPerTryMax = 250_000;
/**
 * After an undecided try, the budget of the next one is halved, down to this. Some histories do not get
 * easier with fewer operations.
 */
const statesPerTryMin = 4_000;
/**
 * After this many undecided tries in a row, the history is not reduced further: the next ones would rarely
 * decide either.
 */
const undecidedMax = 24;
const statesTotalMax = 3_000_000;
/** The greatest number of states for each search for the point of failure. */
const statesPerPointMax = 400_000;
/** The greatest number of states for finding those in which the failed operation was tried. */
const statesPerExplanationMax = 200_000;
/** The number of last writes that are kept first. A search with many optional writes takes long. */
const fewWrites = 8;

/**
 * Reduces the operations of one component that is not linearizable.
 *
 * @param maxStates the budget with which the violation was found
 * @param onProgress called regularly
 * @param statesToShrink the budget of all attempts to leave operations out
 * @throws BadModel if the violation exists only because of the model's hints
 * @returns `null` if the search finds no violation
 */
export function reduce(
  model: AnyModel,
  operations: readonly Operation[],
  maxStates: number,
  onProgress?: OnProgress,
  statesToShrink = statesTotalMax,
): Reduced | null {
  const first = search(model, operations, maxStates, {}, onProgress);
  if (first.verdict === 'undecided') return atWrongElement(model, operations);
  if (first.verdict !== 'violation') return null;
  const budget = Math.min(maxStates, statesPerPointMax);
  const from = first.isFirst ? operations[first.failed]!.completedAt : -Infinity;
  const point = firstFailure(operations, from, (prefix) => {
    return search(model, prefix, budget, {}, onProgress).verdict === 'violation';
  });
  let states = 0;
  let patience = Math.min(statesPerTryMax, statesToShrink);
  let undecided = 0;
  const cut = (candidate: readonly Operation[], statesMax: number): Cut | null => {
    const last = candidate.findIndex((o) => o.id === point.id);
    const result = search(model, candidate, statesMax, {}, onProgress, last);
    states += result.states;
    undecided = result.verdict === 'undecided' ? undecided + 1 : 0;
    if (undecided > 0) patience = Math.max(statesPerTryMin, patience >>> 1);
    if (result.verdict !== 'violation') return null;
    return { ...result, operations: candidate, failed: candidate[result.failed]! };
  };
  const whole = cut(prefixAt(operations, point), budget);
  if (whole === null) {
    const { possible, supposed } = first;
    const failed = operations[first.failed]!;
    return atWrongElement(model, operations) ?? { operations, failed, possible, supposed, isAll: false };
  }
  const { failed } = whole;
  /** All states in which it is tried. An optimised search tries only some of them. */
  const triedIn = (candidate: readonly Operation[]): Pick<Reduced, 'possible' | 'supposed'> | null => {
    const last = candidate.findIndex((o) => o.id === point.id);
    const result = search(
      model,
      candidate,
      Math.min(budget, statesPerExplanationMax),
      triesEveryState,
      onProgress,
      last,
    );
    if (result.verdict === 'ok' && hasReachesToProve(model)) refuseContradiction(model, failed);
    return result.verdict === 'violation' && candidate[result.failed]!.id === failed.id ? result : null;
  };
  let best = whole;
  let tries = 0;
  const spent = (): boolean => tries >= triesMax || states >= statesToShrink || undecided >= undecidedMax;
  const attempt = (candidate: readonly Operation[]): void => {
    tries += 1;
    const reduced = cut(candidate, patience);
    // Accept only the same failure, because the sentences describe that of the whole history.
    if (reduced?.failed.id === failed.id) best = reduced;
  };
  const isWrite = (o: Operation): boolean => o.outcome === 'ok' && !isRead(model, o) && o.id !== failed.id;
  const makeOptional = (chosen: ReadonlySet<number>): void =>
    attempt(best.operations.map((o) => (chosen.has(o.id) ? optional(o) : o)));
  /**
   * Relaxes the eligible operations, all at once, then in smaller and smaller chunks. The oldest come first,
   * because they matter least.
   */
  const relax = (eligible: (o: Operation) => boolean, how: (chosen: ReadonlySet<number>) => void): void => {
    for (let size = best.operations.filter(eligible).length; size >= 1; size >>= 1) {
      const settled = new Set<number>();
      while (!spent()) {
        // `best` changes during the loop, so the rest is computed again.
        const chunk = best.operations.filter((o) => !settled.has(o.id) && eligible(o)).slice(0, size);
        if (chunk.length === 0) break;
        for (const o of chunk) settled.add(o.id);
        how(new Set(chunk.map((o) => o.id)));
      }
    }
  };
  let before;
  do {
    before = weight(best.operations);
    relax(
      (o) => isRead(model, o) && o.id !== failed.id,
      (chosen) => attempt(best.operations.filter((o) => !chosen.has(o.id))),
    );
    // Usually the last few writes suffice. With few returns left, even many optional writes are searched
    // quickly.
    const writes = best.operations.filter(isWrite);
    for (let last = fewWrites; last < writes.length && !spent(); last *= 2) {
      const relaxed = best;
      makeOptional(new Set(writes.slice(0, writes.length - last).map((o) => o.id)));
      if (best !== relaxed) break;
    }
    relax(isWrite, makeOptional);
  } while (weight(best.operations) < before && !spent());
  const kept = new Set(best.operations.filter((_, p) => best.bearing[p] === true).map((o) => o.id));
  const all = triedIn(prefixAt(operations, point));
  const { possible, supposed } = all ?? whole;
  return {
    failed,
    possible,
    supposed,
    isAll: all !== null,
    operations: operations.filter((o) => kept.has(o.id)),
  };
}

function atWrongElement(model: AnyModel, operations: readonly Operation[]): Reduced | null {
  const failed = readWithWrongElement(model, operations);
  return failed === undefined ? null : { operations, failed, possible: [], supposed: [], isAll: false };
}

/** A history up to its failure. */
interface Cut extends Omit<Reduced, 'isAll'> {
  /** By position: false for an optional operation that does not affect the search. */
  readonly bearing: readonly boolean[];
}

/**
 * Finds the first return at which the history fails. A search of the whole may stop earlier, because versions
 * and later answers let it refuse an operation before the wrong one returns. If the history fails up to one
 * return, it fails up to every later one, so binary search works.
 *
 * @param from no return before this time fails
 * @param fails whether the history up to a return fails; true for the last return
 */
function firstFailure(
  operations: readonly Operation[],
  from: number,
  fails: (prefix: readonly Operation[]) => boolean,
): Operation {
  const returns = operations
    .filter((o) => o.outcome === 'ok' && o.completedAt >= from)
    .sort((a, b) => a.completedAt - b.completedAt || a.id - b.id);
  let low = 0;
  let high = returns.length - 1;
  // The point is usually near, so start with small steps and double them.
  for (let step = 1; low < high; step *= 2) {
    const at = Math.min(low + step - 1, high - 1);
    if (fails(prefixAt(operations, returns[at]!))) {
      high = at;
      break;
    }
    low = at + 1;
  }
  return returns[low + countWhile(high - low, (i) => !fails(prefixAt(operations, returns[low + i]!)))]!;
}

/** The operations invoked by the time `last` returned. Writes that were open then are optional. */
function prefixAt(operations: readonly Operation[], last: Operation): readonly Operation[] {
  return operations.flatMap((o) => {
    if (o.invokedAt > last.completedAt) return [];
    return o.outcome === 'ok' && o.completedAt > last.completedAt ? [optional(o)] : [o];
  });
}

function isRead(model: AnyModel, operation: Operation): boolean {
  return operation.outcome === 'ok' && model.readOnly?.(operation.op, operation.value) === true;
}

/** Decreases with every relaxation. */
function weight(operations: readonly Operation[]): number {
  return operations.length + operations.filter((o) => o.outcome === 'ok').length;
}
