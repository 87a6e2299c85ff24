/**
 * Finds a valid order of a history, to show it. (The search that decides keeps sets of states, not orders.)
 * Depth first, as in Wing and Gong ("Testing and verifying concurrent objects", 1993) and Lowe: operations
 * that return first are tried first, reads are placed as soon as they are legal, and dead ends are
 * remembered. It is meant for linearizable histories, where it rarely backtracks far.
 */
import { groupBy } from '../../map-entries.ts';
import type { Operation } from '../history.ts';
import { inHindsight } from './hindsight.ts';
import { identityOf, type AnyModel } from './model.ts';

/** A valid order of operations. */
export interface Linearization {
  /** All completed operations, and those of unknown result that took effect. */
  readonly order: readonly Operation[];
  /** The state after the last operation. */
  readonly state: unknown;
}

/** A node of the search, with the candidates that are still to be tried. */
interface Frame {
  readonly state: unknown;
  /** The number of operations placed before the one that led here. */
  readonly placedBefore: number;
  /** If the last step was an operation of unknown result: the state before it. */
  readonly before: { readonly state: unknown } | null;
  /** Completed operations first, then those of unknown result. */
  readonly candidates: number[];
  next: number;
  withUnknown: boolean;
}

/**
 * Finds a linearization of one component.
 *
 * @param operations without failed ones. An operation of unknown result that has a value can only take effect
 *   with that result
 * @param stepsMax the greatest number of steps of the model
 * @returns `null` if there is none, or none was found within the limit
 */
export function linearize(
  model: AnyModel,
  operations: readonly Operation[],
  stepsMax: number,
): Linearization | null {
  const hindsight = inHindsight(model, model.foresee?.(operations, -1) ?? operations, true, -1);
  /** The operations: those that are known to have taken effect are completed. */
  const at = hindsight.operations;
  const n = at.length;
  const isDone = (p: number): boolean => at[p]!.outcome === 'ok';
  const isRead = at.map((o) => model.readOnly?.(o.op, o.value) === true);
  const positions = at.map((_, p) => p);
  const invoked = positions.toSorted((a, b) => at[a]!.invokedAt - at[b]!.invokedAt || a - b);
  /** Positions of completed operations in order of completion. The first `returned` of them are placed. */
  const returns = positions.filter(isDone).sort((a, b) => at[a]!.completedAt - at[b]!.completedAt || a - b);
  const returnOf = new Int32Array(n);
  for (const [i, p] of returns.entries()) returnOf[p] = i;
  let returned = 0;
  /**
   * Operations of unknown result in order of invocation, grouped into interchangeable ones. The first of a
   * group is tried first.
   */
  const optional = groupBy(
    invoked.filter((p) => !isDone(p) && !isRead[p]!),
    (p) => JSON.stringify([hindsight.alike(p), at[p]!.value]),
  );
  /**
   * Completed operations that are not placed, in order of invocation: a linked list, so that removed ones are
   * easily restored.
   */
  const following = new Int32Array(n + 1);
  const preceding = new Int32Array(n + 1);
  const ring = n;
  let last = ring;
  for (const p of [...invoked.filter(isDone), ring]) {
    following[last] = p;
    preceding[p] = last;
    last = p;
  }

  const order: number[] = [];
  const isPlaced = new Uint8Array(n);
  /** Placed operations that return after one that is not placed, and placed operations of unknown result. */
  const ahead = new Set<number>();
  const used = new Set<number>();
  const deadEnds = new Set<string>();
  let steps = 0;

  const isSame = (a: unknown, b: unknown): boolean =>
    a === b || identityOf(model, a) === identityOf(model, b);
  const step = (state: unknown, p: number): unknown => {
    steps += 1;
    return model.step(state, at[p]!.op, at[p]!.value);
  };

  const place = (p: number): void => {
    order.push(p);
    isPlaced[p] = 1;
    if (!isDone(p)) {
      used.add(p);
      return;
    }
    following[preceding[p]!] = following[p]!;
    preceding[following[p]!] = preceding[p]!;
    ahead.add(p);
    for (; returned < returns.length; returned += 1) {
      const first = returns[returned]!;
      if (isPlaced[first] === 0) break;
      ahead.delete(first);
    }
  };

  /** Removes all placed operations except the first `count`. */
  const takeBack = (count: number): void => {
    const before = returned;
    while (order.length > count) {
      const p = order.pop()!;
      isPlaced[p] = 0;
      used.delete(p);
      ahead.delete(p);
      if (!isDone(p)) continue;
      following[preceding[p]!] = p;
      preceding[following[p]!] = p;
      returned = Math.min(returned, returnOf[p]!);
    }
    for (const p of returns.slice(returned, before)) if (isPlaced[p] === 1) ahead.add(p);
  };

  /**
   * The first return of an operation that is not placed. Operations that were invoked later cannot go before
   * it.
   */
  const limit = (): number => at[returns[returned] ?? -1]?.completedAt ?? Infinity;

  /** Completed operations that can go next, in order of invocation. Some of them may be placed meanwhile. */
  function* open(): Generator<number> {
    const until = limit();
    for (let p = following[ring]!; p !== ring && at[p]!.invokedAt <= until; p = following[p]!) yield p;
  }

  /** Operations without a rank go first, in order of return. */
  const rankOf = (p: number): number => model.rank?.(at[p]!.op, at[p]!.value) ?? 0;
  const unknown = (): readonly number[] =>
    [...optional.values()].flatMap((alike) => {
      const p = alike.find((one) => isPlaced[one] === 0);
      return p === undefined || at[p]!.invokedAt > limit() ? [] : [p];
    });

  /** A new node: places all legal reads, and lists the candidates for the next step. */
  const enter = (state: unknown, placedBefore: number, before: Frame['before']): Frame => {
    let absorbed = false;
    let until: number;
    do {
      until = limit();
      for (const p of open()) {
        if (!isRead[p]!) continue;
        const next = step(state, p);
        if (next === null || !isSame(next, state)) continue;
        place(p);
        absorbed = true;
      }
      // More reads become possible only if the limit moved.
    } while (until !== limit());
    const candidates = [...open()].sort((a, b) => rankOf(a) - rankOf(b) || returnOf[a]! - returnOf[b]!);
    return { state, placedBefore, before: absorbed ? null : before, candidates, next: 0, withUnknown: false };
  };

  /** Identifies what matters for the remaining search. */
  const nameOf = ({ state, before }: Frame): string => {
    const ascending = (set: ReadonlySet<number>): number[] => [...set].sort((a, b) => a - b);
    const name = [returned, ascending(ahead), ascending(used), identityOf(model, state)];
    return JSON.stringify([...name, before === null ? null : [identityOf(model, before.state)]]);
  };

  /**
   * Whether `p` would be legal, and end in the same state, without the operation of unknown result before it.
   * Then that one can be left out.
   */
  const isIdle = (before: unknown, p: number, state: unknown): boolean => {
    const without = step(before, p);
    return without !== null && isSame(without, state);
  };

  /** The next node, or `null` if all candidates have been tried. */
  const advance = (frame: Frame): Frame | null => {
    for (;;) {
      if (frame.next === frame.candidates.length) {
        if (frame.withUnknown) return null;
        frame.withUnknown = true;
        frame.candidates.push(...unknown());
        continue;
      }
      const p = frame.candidates[frame.next]!;
      frame.next += 1;
      const state = step(frame.state, p);
      if (state === null) continue;
      if (!isDone(p) && isSame(state, frame.state)) continue;
      if (frame.before !== null && isIdle(frame.before.state, p, state)) continue;
      const placedBefore = order.length;
      place(p);
      const entered = enter(state, placedBefore, isDone(p) ? null : { state: frame.state });
      if (deadEnds.size === 0 || !deadEnds.has(nameOf(entered))) return entered;
      takeBack(placedBefore);
    }
  };

  const frames = [enter(model.init(), 0, null)];
  while (frames.length > 0) {
    const frame = frames.at(-1)!;
    if (returned === returns.length) {
      return { order: order.map((p) => operations[p]!), state: frame.state };
    }
    if (steps > stepsMax) return null;
    const next = advance(frame);
    if (next !== null) {
      frames.push(next);
      continue;
    }
    deadEnds.add(nameOf(frame));
    takeBack(frame.placedBefore);
    frames.pop();
  }
  return null;
}
