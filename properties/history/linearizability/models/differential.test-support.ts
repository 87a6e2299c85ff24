/**
 * Compares a model with a simple implementation of the same object: random small histories are checked by the
 * search and by a slow, obviously correct checker (`brute-force.test-support.ts`). The implementation shares
 * no code with the model.
 *
 * Set STORMGLASS_DIFFERENTIAL=100000 in the environment to test that many histories of each model, and half
 * as many with a changed answer. It never lowers the usual numbers.
 */
import { describe, expect, test } from 'vitest';
import { longTestMs } from '../../../../dev/build/time-limits.ts';
import type { Operation } from '../../history.ts';
import type { Relation } from '../brute-force.test-support.ts';
import { isLinearizableByBruteForce } from '../brute-force.test-support.ts';
import { checkLinearizable } from '../check.ts';
import type { Component } from '../search/components.ts';
import { componentsOf } from '../search/components.ts';
import type { AnyModel, Model } from '../model.ts';
import { orderToShow } from '../explain/order-to-show.ts';
import { Draws } from '../random-history.test-support.ts';
import type { Techniques } from '../search/search.ts';
import { search } from '../search/search.ts';

/** A possible result of an operation. */
export interface Outcome<S> {
  readonly answer: unknown;
  readonly next: S;
}

/** A simple implementation of an object, and how to use it. States and operations are JSON. */
export interface Spelled<S, Op> {
  readonly init: S;
  /** All possible results of an operation that takes effect between these times, both included. */
  outcomes(state: S, op: Op, fromUs: number, byUs: number): readonly Outcome<S>[];
  /** Whether an answer equals one of `outcomes`. Default: it is the same JSON. */
  says?(op: Op, answer: unknown, value: unknown): boolean;
  /** Draws a request. @param n the number of the operation, to make values unique */
  draw(draws: Draws, n: number, client: number): Op;
  /**
   * Another answer than `answer`, correct or not; `undefined`: there is none.
   * @param history for the answers of others
   */
  flip(draws: Draws, op: Op, answer: unknown, history: readonly Operation[]): unknown;
  /** The greatest number of operations in a history. Default: 8. */
  readonly operationsMax?: number;
  /** Whether the history has times. Default: no. */
  readonly isTimed?: boolean;
}

/**
 * Twice what found faults: 55 were planted in the search and in the models, one at a time, such as a reversed
 * comparison. 40 were caught, all within 107 histories. The others changed no verdict.
 * differential.long.test.ts asks for more.
 */
const usual = 220;
const flippedUsual = 200;
/** For this many violations, the reduced history is checked as well. */
const shownMax = 200;
const asked = Number(process.env['STORMGLASS_DIFFERENTIAL'] ?? 0);
/** The number of concurrent operations. */
const processesUsual = 5;
const budget = 2_000_000;

/** Two of these are tried with each history. */
const withoutOne: readonly Partial<Techniques>[] = [
  { absorption: false },
  { rank: false },
  { symmetry: false },
  { hindsight: false },
  { goals: false },
  { hiding: false },
  { aim: false },
  { dominance: false },
];

type Mutable = { -readonly [K in keyof Operation]: Operation[K] };

/** A history, and the greatest number of its concurrent operations. */
interface Drawn {
  readonly history: readonly Operation[];
  readonly concurrency: number;
}

/**
 * Each operation takes effect between its call and its answer. One of unknown result may do so then, later,
 * or never.
 */
export function rightHistory<S, Op>(
  draws: Draws,
  object: Spelled<S, Op>,
  operations: number,
  infoPercent: number,
  processes = processesUsual,
): Drawn {
  const history: Mutable[] = [];
  const running: { operation: Mutable; answer: unknown; done: boolean }[] = [];
  const late: (() => void)[] = [];
  let state = object.init;
  let clock = 0;
  let concurrency = 0;
  let lastProcess = processes - 1;
  const free = Array.from({ length: processes }, (_, process) => process);
  while (history.length < operations || running.length > 0) {
    if (history.length < operations && free.length > 0 && draws.chance(50)) {
      const process = free.splice(draws.below(free.length), 1)[0]!;
      const op = object.draw(draws, history.length, process % processes);
      const operation: Mutable = {
        id: history.length,
        process,
        op,
        invokedAt: ++clock,
        completedAt: Infinity,
        outcome: 'info' as const,
        value: undefined,
        place: 0,
        ...(object.isTimed === true && { invokedUs: clock, completedUs: Infinity }),
      };
      history.push(operation);
      running.push({ operation, answer: undefined, done: false });
      concurrency = Math.max(concurrency, running.length);
    } else if (running.length > 0) {
      const one = running[draws.below(running.length)]!;
      const effect = (): void => {
        const outcomes = object.outcomes(state, one.operation.op as Op, clock, clock);
        const outcome = outcomes[draws.below(Math.min(3, outcomes.length))]!;
        state = outcome.next;
        one.answer = outcome.answer;
        one.done = true;
      };
      if (one.done) {
        one.operation.outcome = 'ok';
        one.operation.completedAt = ++clock;
        if (object.isTimed === true) one.operation.completedUs = clock;
        one.operation.value = one.answer;
        free.push(one.operation.process);
        running.splice(running.indexOf(one), 1);
      } else if (draws.chance(infoPercent)) {
        const when = draws.below(3);
        if (when === 1) late.push(effect);
        if (when === 2) effect();
        running.splice(running.indexOf(one), 1);
        // After an unknown result, the client continues as another process.
        free.push((lastProcess += 1));
      } else effect();
    }
    if (late.length > 0 && draws.chance(30)) late.shift()!();
  }
  return { history, concurrency };
}

/** The history with one answer changed, if possible. */
function flipped<S, Op>(
  draws: Draws,
  object: Spelled<S, Op>,
  history: readonly Operation[],
): readonly Operation[] {
  const victims = history.filter((o) => o.outcome === 'ok');
  while (victims.length > 0) {
    const victim = victims.splice(draws.below(victims.length), 1)[0]!;
    const value = object.flip(draws, victim.op as Op, victim.value, history);
    if (value === undefined || JSON.stringify(value) === JSON.stringify(victim.value)) continue;
    return history.map((o) => (o === victim ? { ...o, value } : o));
  }
  return history;
}

function isRight<S, Op>(object: Spelled<S, Op>, history: readonly Operation[]): boolean {
  const relation: Relation<S> = {
    init: object.init,
    next(state, operation, value) {
      const { op, invokedAt, completedAt } = operation as Operation<Op>;
      const text = JSON.stringify(value);
      const says = object.says ?? ((_op: Op, answer: unknown) => JSON.stringify(answer) === text);
      return object
        .outcomes(state, op, invokedAt, completedAt)
        .filter(({ answer }) => value === undefined || says(op, answer, value))
        .map(({ next }) => next);
    },
  };
  // Whole operations, because the result of one may depend on its times.
  return isLinearizableByBruteForce(
    relation,
    history.map((o) => ({ ...o, op: o })),
  );
}

/** Draws a history of this size, and checks it by brute force. */
function checked<S, Op>(
  object: Spelled<S, Op>,
  seed: number,
  flipPercent: number,
): Drawn & { readonly right: boolean } {
  const draws = new Draws(seed);
  const infoPercent = [0, 15, 30][draws.below(3)]!;
  const operations = 4 + draws.below((object.operationsMax ?? 8) - 3);
  const { history, concurrency } = rightHistory(draws, object, operations, infoPercent);
  const drawn = draws.chance(flipPercent) ? flipped(draws, object, history) : history;
  return { history: drawn, concurrency, right: isRight(object, drawn) };
}

const percent = (part: number, all: number): string => `${((100 * part) / all).toFixed(1)} %`;

/**
 * The tests that prove a model, inside a `describe`.
 * @param flipPercent the share of histories with a changed answer
 */
export function provesAgainstBruteForce<State, Op, Value>(
  model: Model<State, Op, Value>,
  object: Spelled<unknown, Op>,
  flipPercent = 75,
): void {
  const any = model as unknown as AnyModel;
  const format = (seed: number, verdict: string, history: readonly Operation[], more = ''): string =>
    `seed ${seed}${more}: ${verdict}\n${history.map((o) => JSON.stringify(o)).join('\n')}`;
  const many = Math.max(usual, asked);

  describe(`the model ${model.name} and brute force`, () => {
    test(
      `agree on ${many} small histories, with each technique of the search off in turn`,
      { timeout: longTestMs + 50 * many },
      async ({ annotate }) => {
        let [wrong, info, concurrent] = [0, 0, 0];
        for (let seed = 1; seed <= many; seed += 1) {
          const { history, concurrency, right } = checked(object, seed, flipPercent);
          wrong += right ? 0 : 1;
          info += history.some((o) => o.outcome === 'info') ? 1 : 0;
          concurrent += concurrency >= 4 ? 1 : 0;
          const verdict = checkLinearizable(any, history, { maxStates: budget });
          if ((verdict.verdict === 'ok') !== right) expect.fail(format(seed, verdict.verdict, history));
          // Doubting one answer, as explanations do, must not change the verdict.
          const parts = componentsOf(any, any.prepare?.(history) ?? history);
          const doubted = searchParts(any, parts, {}, seed);
          if ((doubted === 'ok') !== right) expect.fail(format(seed, doubted, history, ', one in doubt'));
          for (const without of withoutOne.filter((_, i) => i % 4 === seed % 4)) {
            const result = searchParts(any, parts, without);
            if ((result === 'ok') !== right) {
              expect.fail(format(seed, result, history, `, without ${JSON.stringify(without)}`));
            }
          }
        }
        await annotate(
          `${model.name}: ${many} histories, 0 disagreements; ${percent(wrong, many)} wrong, ${percent(info, many)} with unknown results, ${percent(concurrent, many)} with 4 or more operations at once`,
        );
        // The comparison is only useful if neither verdict is rare.
        expect(wrong / many).toBeGreaterThan(0.3);
        expect(wrong / many).toBeLessThan(0.7);
        expect(info / many).toBeGreaterThan(0.2);
        expect(concurrent / many).toBeGreaterThan(0.3);
      },
    );

    test('right histories have an order to show, and no wrong element', () => {
      for (let seed = 1; seed <= 100; seed += 1) {
        const { history } = rightHistory(new Draws(seed), object, object.operationsMax ?? 8, 15);
        for (const { operations } of componentsOf(any, any.prepare?.(history) ?? history)) {
          const answered = operations.filter((o) => o.outcome === 'ok');
          const order = orderToShow(any, operations)?.filter(({ operation }) => operation.outcome === 'ok');
          expect(order?.length, `seed ${seed}`).toBe(answered.length);
          expect(
            answered.flatMap((o) => any.wrongElement?.(operations, o) ?? []),
            `seed ${seed}`,
          ).toEqual([]);
        }
      }
    });

    const flips = Math.max(flippedUsual, asked >>> 1);
    test(
      `agree on ${flips} right histories with one answer changed, at least 30 % refused, up to ${shownMax} of these by a part that is wrong by itself`,
      { timeout: longTestMs + 50 * flips },
      async ({ annotate }) => {
        let refused = 0;
        for (let seed = 1; seed <= flips; seed += 1) {
          const { history, right } = checked(object, 1_000_000_000 + seed, 100);
          const result = checkLinearizable(any, history, { maxStates: budget });
          if ((result.verdict === 'ok') !== right) expect.fail(format(seed, result.verdict, history));
          if (result.verdict !== 'violation') continue;
          refused += 1;
          if (refused > shownMax) continue;
          expect(result.history, `seed ${seed}`).toContain(result.operation);
          if (isRight(object, result.history)) {
            expect.fail(format(seed, 'shown by operations that are right', result.history));
          }
        }
        await annotate(
          `${model.name}: of ${flips} histories with one answer changed ${percent(refused, flips)} refused`,
        );
        expect(refused / flips).toBeGreaterThan(0.3);
      },
    );
  });
}

/**
 * Searches each component, as `checkLinearizable` does, but without one technique.
 * @param doubt the answer to doubt in each component; −1: none
 */
function searchParts(
  model: AnyModel,
  parts: readonly Component[],
  without: Partial<Techniques>,
  doubt = -1,
): string {
  const verdicts = parts.map((part) => {
    const completed = part.operations.flatMap((o, position) => (o.outcome === 'ok' ? [position] : []));
    const doubted = doubt < 0 || completed.length === 0 ? -1 : completed[doubt % completed.length]!;
    return search(model, part.operations, budget, without, undefined, doubted).verdict;
  });
  return verdicts.find((verdict) => verdict !== 'ok') ?? 'ok';
}
