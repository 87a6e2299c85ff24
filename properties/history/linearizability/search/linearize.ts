/**
 * Looks for one valid order of a history. Such an order proves that the history is linearizable, and reports
 * show it. If none is found, that proves nothing: `search.ts` refutes.
 *
 * The search is depth first, as in Wing and Gong ("Testing and verifying concurrent objects", 1993) and Lowe.
 * Operations that return first are tried first, reads are placed as soon as they are legal, and dead ends are
 * remembered. In a linearizable history it rarely backtracks far.
 */
import type { Operation } from '../../history.ts';
import { checkedStep, type Step } from '../bad-model.ts';
import { DeadEnds } from './dead-ends.ts';
import { inHindsight } from './hindsight.ts';
import { identityOf, type AnyModel } from '../model.ts';
import { OptionalWrites } from './optional-writes.ts';
import { Placement } from './placement.ts';

/** A valid order of operations. */
export interface Linearization {
  /** All completed operations, and those of unknown result that took effect. */
  readonly order: readonly Operation[];
  /** The state after the last operation. */
  readonly state: unknown;
}

/** A node of the search. It tries the completed operations first, and then those of unknown result. */
interface Frame {
  readonly state: unknown;
  /** The number of operations placed before the one that led here. */
  readonly placedBefore: number;
  /** If the last step was an operation of unknown result: the state before it. Otherwise `null`. */
  readonly before: unknown;
  /** The priority of the last completed operation that was tried. */
  tried: number;
  /** The operations of unknown result that are still to be tried, last first; `null` until their turn. */
  optional: number[] | null;
}

/** The search backtracks over at most this many writes, so that the states of older ones can be freed. */
const depthMax = 2_000;

export class OrderSearch {
  /** The number of steps of the model so far. */
  steps = 0;
  readonly #model: AnyModel;
  readonly #step: Step;
  readonly #isThorough: boolean;
  readonly #given: readonly Operation[];
  /** The same operations, but those that are known to have taken effect are completed. */
  readonly #operations: readonly Operation[];
  readonly #isRead: Uint8Array;
  /** Completed operations are tried in ascending order of this: by rank, and then by return. */
  readonly #priority: Int32Array;
  readonly #placement: Placement;
  readonly #optional: OptionalWrites;
  readonly #frames: Frame[];
  #deadEnds = new DeadEnds();
  /** The greatest number of returns that an order has explained, and the steps until then. */
  #furthest = 0;
  #stepsToFurthest = 0;

  /**
   * @param operations one component, without failed operations. An operation of unknown result that has a
   *   value can only take effect with that result
   * @param isThorough whether to visit a dead end again with as many, but other operations of unknown result
   *   left. That rarely finds an order, and multiplies the work
   */
  constructor(model: AnyModel, operations: readonly Operation[], isThorough = false) {
    const hindsight = inHindsight(model, model.foresee?.(operations, -1) ?? operations, true, -1);
    const all = hindsight.operations;
    this.#model = model;
    this.#step = checkedStep(model);
    this.#isThorough = isThorough;
    this.#given = operations;
    this.#operations = all;
    this.#isRead = new Uint8Array(all.length);
    all.forEach(({ op, value }, p) => (this.#isRead[p] = Number(model.readOnly?.(op, value) === true)));
    const invoked = all.map((_, p) => p).sort((a, b) => all[a]!.invokedAt - all[b]!.invokedAt || a - b);
    this.#placement = new Placement(all, invoked);
    this.#priority = prioritiesOf(model, all, this.#placement.returns);
    const unknown = invoked.filter((p) => all[p]!.outcome !== 'ok' && this.#isRead[p] === 0);
    this.#optional = new OptionalWrites(model, hindsight, unknown, this.#placement);
    this.#frames = [this.#enter(model.init(), 0, null)];
  }

  /** Whether there is nothing left to try. */
  get isExhausted(): boolean {
    return this.#frames.length === 0 || this.#deadEnds.isFull;
  }

  /** When the first operation returned for which no order was found. Everything before is linearizable. */
  get stuckAt(): number {
    return this.#operations[this.#placement.returns[this.#furthest]!]!.completedAt;
  }

  /**
   * Searches on from where the last call has stopped.
   *
   * @param stepsMax stops when `steps` exceeds this
   * @param patience stops after this many steps that have explained no further return
   * @returns `null` if no order was found
   */
  run(stepsMax: number, patience = Infinity): Linearization | null {
    const placement = this.#placement;
    const frames = this.#frames;
    while (!this.isExhausted) {
      const frame = frames[frames.length - 1]!;
      if (placement.isComplete)
        return { order: placement.order.map((p) => this.#given[p]!), state: frame.state };
      if (placement.returned > this.#furthest) {
        this.#furthest = placement.returned;
        this.#stepsToFurthest = this.steps;
      }
      if (this.steps > stepsMax || this.steps - this.#stepsToFurthest > patience) return null;
      const next = this.#advance(frame);
      if (next === null) {
        this.#deadEnds.add(this.#hash, this.#identityOf(frame), placement.optionalCount);
        placement.takeBack(frame.placedBefore);
        frames.pop();
      } else if (frames.push(next) > 2 * depthMax) {
        frames.splice(0, depthMax);
        this.#deadEnds = new DeadEnds();
      }
    }
    return null;
  }

  /** The next node, or `null` if all candidates have been tried. */
  #advance(frame: Frame): Frame | null {
    const placement = this.#placement;
    for (let p = this.#nextCandidate(frame); p >= 0; p = this.#nextCandidate(frame)) {
      const state = this.#after(frame.state, p);
      if (state === null) continue;
      const isOptional = frame.optional !== null;
      if (isOptional && this.#isSame(state, frame.state)) continue;
      // If `p` has the same effect without the operation of unknown result before it, that one is useless.
      if (frame.before !== null && this.#isSame(this.#after(frame.before, p), state)) continue;
      const placedBefore = placement.order.length;
      placement.place(p);
      const entered = this.#enter(state, placedBefore, isOptional ? frame.state : null);
      if (!this.#isDeadEnd(entered)) return entered;
      placement.takeBack(placedBefore);
    }
    return null;
  }

  /** −1: none is left. */
  #nextCandidate(frame: Frame): number {
    if (frame.optional === null) {
      const priority = this.#priority;
      let best = -1;
      for (let p = this.#placement.firstOpen(); p >= 0; p = this.#placement.openAfter(p)) {
        if (priority[p]! > frame.tried && (best < 0 || priority[p]! < priority[best]!)) best = p;
      }
      if (best >= 0) {
        frame.tried = priority[best]!;
        return best;
      }
      frame.optional = this.#optional.candidates().toReversed();
    }
    return frame.optional.pop() ?? -1;
  }

  /** Places all reads that are legal in the state, and makes its node. */
  #enter(state: unknown, placedBefore: number, before: unknown): Frame {
    const placement = this.#placement;
    const placed = placement.order.length;
    for (let p = placement.firstOpen(); p >= 0; p = placement.openAfter(p)) {
      if (this.#isRead[p] === 1 && this.#isSame(this.#after(state, p), state)) placement.place(p);
    }
    const hasRead = placement.order.length > placed;
    return { state, placedBefore, before: hasRead ? null : before, tried: -1, optional: null };
  }

  #after(state: unknown, p: number): unknown {
    this.steps += 1;
    const { op, value } = this.#operations[p]!;
    return this.#step(state, op, value);
  }

  /** @param a `null` after an illegal step */
  #isSame(a: unknown, b: unknown): boolean {
    return a === b || (a !== null && identityOf(this.#model, a) === identityOf(this.#model, b));
  }

  #isDeadEnd(frame: Frame): boolean {
    if (!this.#deadEnds.mayHave(this.#hash)) return false;
    return this.#deadEnds.has(this.#hash, this.#identityOf(frame), this.#placement.optionalCount);
  }

  get #hash(): number {
    const { completedHash, optionalHash } = this.#placement;
    return this.#isThorough ? completedHash ^ optionalHash : completedHash;
  }

  /** Together with the placed operations, this decides how the search goes on from a node. */
  #identityOf({ state, before }: Frame): string | number {
    const identity = identityOf(this.#model, state);
    return before === null ? identity : JSON.stringify([identityOf(this.#model, before), identity]);
  }
}

/** Operations without a rank go first. @param returns the completed operations, in order of return */
function prioritiesOf(
  model: AnyModel,
  operations: readonly Operation[],
  returns: readonly number[],
): Int32Array {
  const rankOf = (p: number): number => model.rank?.(operations[p]!.op, operations[p]!.value) ?? 0;
  const sorted = model.rank === undefined ? returns : returns.toSorted((a, b) => rankOf(a) - rankOf(b));
  const priority = new Int32Array(operations.length);
  sorted.forEach((p, i) => (priority[p] = i));
  return priority;
}

/**
 * Finds a linearization of one component.
 *
 * @param operations as for `OrderSearch`
 * @param stepsMax the greatest number of steps of the model
 * @returns `null` if there is none, or none was found within the limit
 */
export function linearize(
  model: AnyModel,
  operations: readonly Operation[],
  stepsMax: number,
): Linearization | null {
  const quick = new OrderSearch(model, operations);
  const found = quick.run(stepsMax);
  if (found !== null || !quick.isExhausted) return found;
  return new OrderSearch(model, operations, true).run(stepsMax - quick.steps);
}
