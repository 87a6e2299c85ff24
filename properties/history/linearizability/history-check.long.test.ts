/** These tests take too long for `history-check.test.ts`. */
import { describe, expect, test } from 'vitest';
import type { Operation } from '../history.ts';
import type { Relation } from './brute-force.test-support.ts';
import { isLinearizableByBruteForce } from './brute-force.test-support.ts';
import { checkLinearizable } from './check.ts';
import type { HistoryVerdict } from './history-check.ts';
import { HistoryCheck } from './history-check.ts';
import type { AnyModel, Model } from './model.ts';
import type { Bounds } from './search/techniques.ts';
import { Frontier } from './search/frontier.ts';
import { everyTechnique } from './search/techniques.ts';
import { register } from './models/register.ts';
import { Draws, mutated, rightHistory } from './random-history.test-support.ts';
import { eventsOf } from './search/events.ts';
import { search } from './search/search.ts';
import { cell, draw, withoutOne } from './history-check.test-support.ts';

/** A text with `reaches` for some operations only: the result of an append depends on the text before it. */
const text: Model<string, TextOp, string | null> = {
  name: 'text',
  init: () => '',
  step: (state, op, value) =>
    op.f === 'put' ? op.value : op.f === 'append' ? state + op.value : value === state ? state : null,
  readOnly: (op) => op.f === 'get',
  reaches: {
    from: (op, value) => (op.f === 'get' ? (value ?? undefined) : undefined),
    to: (op) => (op.f === 'put' ? op.value : undefined),
  },
};

type TextOp = { readonly f: 'get' } | { readonly f: 'put' | 'append'; readonly value: string };

const textRelation: Relation<string> = {
  init: '',
  next(state, o, value) {
    const op = o as { f: string; value: string };
    if (op.f === 'get') return value === state ? [state] : [];
    return [op.f === 'put' ? op.value : state + op.value];
  },
};

/** A history of a correct text, sometimes with one changed answer. */
function drawText(seed: number): Operation[] {
  const draws = new Draws(seed);
  const history: { -readonly [K in keyof Operation]: Operation[K] }[] = [];
  const running: { of: number; answer: unknown; isDone: boolean }[] = [];
  let stands = '';
  let clock = 0;
  const takeEffect = (of: number): unknown => {
    const op = history[of]!.op as TextOp;
    if (op.f === 'get') return stands;
    stands = op.f === 'put' ? op.value : stands + op.value;
    return null;
  };
  while (history.length < 7 || running.length > 0) {
    if (running.length < 4 && history.length < 7 && draws.chance(45)) {
      const value = 'ab'[draws.below(2)]!;
      const op: TextOp = draws.chance(50)
        ? { f: 'get' }
        : draws.chance(50)
          ? { f: 'put', value }
          : { f: 'append', value };
      const id = history.length;
      running.push({ of: id, answer: undefined, isDone: false });
      history.push({
        id,
        process: id,
        op,
        invokedAt: ++clock,
        completedAt: Infinity,
        outcome: 'info',
        value: undefined,
        place: 0,
      });
      continue;
    }
    const one = running[draws.below(Math.max(1, running.length))];
    if (one === undefined) continue;
    if (!one.isDone && draws.chance(25)) {
      running.splice(running.indexOf(one), 1);
      if (draws.chance(50)) takeEffect(one.of);
    } else if (!one.isDone) {
      one.answer = takeEffect(one.of);
      one.isDone = true;
    } else {
      running.splice(running.indexOf(one), 1);
      Object.assign(history[one.of]!, { outcome: 'ok', completedAt: ++clock, value: one.answer });
    }
  }
  const events = history.filter((o) => o.outcome === 'ok' && (o.op as TextOp).f === 'get');
  if (events.length > 0 && draws.chance(85))
    events[draws.below(events.length)]!.value = ['', 'a', 'b', 'ab'][draws.below(4)];
  return history;
}

describe('the check of a growing history', () => {
  test('agrees with brute force on 2,000 small histories of a model with reaches', () => {
    let wrong = 0;
    for (let seed = 1; seed <= 2_000; seed += 1) {
      const history = drawText(seed);
      const right = isLinearizableByBruteForce(textRelation, history);
      if (!right) wrong += 1;
      for (const without of withoutOne) {
        const { verdict } = search(text as AnyModel, history, 1_000_000, without);
        expect(verdict === 'ok', `seed ${seed}, without ${JSON.stringify(without)}`).toBe(right);
      }
    }
    expect(wrong / 2_000).toBeGreaterThan(0.3);
    expect(wrong / 2_000).toBeLessThan(0.7);
  });

  test('never gives a wrong verdict with a narrow beam, and decides most of 400 histories with 60 operations', () => {
    let undecided = 0;
    let violations = 0;
    let split = 0;
    for (let seed = 1; seed <= 400; seed += 1) {
      const history = draw(seed, 100, 60);
      const whole = search(cell as AnyModel, history, 10_000_000);
      expect(whole.verdict).not.toBe('undecided');
      for (const beam of [1, 2, 4]) {
        const { verdict, wasSplit } = narrowly(history, { maxStates: Infinity, beam, maxVisited: 12 });
        if (wasSplit) split += 1;
        if (verdict === 'violation') violations += 1;
        if (verdict === 'undecided') undecided += 1;
        else expect(verdict, `seed ${seed}, beam ${beam}`).toBe(whole.verdict);
      }
    }
    // The test is only useful if some beams were too narrow, and both verdicts were still reached.
    expect(split).toBeGreaterThan(300);
    expect(undecided).toBeLessThan(400);
    expect(violations).toBeGreaterThan(100);
  });

  test('gives the same verdict if it keeps only the states of most keys: 600 small histories', () => {
    let wrong = 0;
    for (let seed = 1; seed <= 600; seed += 1) {
      const draws = new Draws(seed);
      const right = rightHistory(draws, {
        operations: 24,
        processes: 3,
        values: 3,
        keys: 4,
        infoPercent: draws.chance(50) ? 10 : 0,
      });
      const history = draws.chance(70) ? mutated(draws, right) : right;
      const all = checkLinearizable(register as AnyModel, history);
      for (const readyKeys of [1, 2, 1_000]) {
        const { verdict, keys } = follow(new HistoryCheck(register as AnyModel, { readyKeys }), history);
        expect(verdict, `seed ${seed}, ${readyKeys} ready`).toBe(all.verdict);
        expect(keys).toBeGreaterThan(1);
      }
      if (all.verdict === 'violation') wrong += 1;
    }
    expect(wrong).toBeGreaterThan(150);
  });
});

/** The events of a history, in order. */
function follow(
  check: HistoryCheck<unknown, unknown, unknown>,
  history: readonly Operation[],
): HistoryVerdict {
  const events = history.flatMap((o) => [
    { at: o.invokedAt, tell: () => check.invoke(o.id, o.op, o.process) },
    ...(o.outcome === 'ok' ? [{ at: o.completedAt, tell: () => check.complete(o.id, 'ok', o.value) }] : []),
  ]);
  events.sort((a, b) => a.at - b.at);
  for (const { tell } of events) tell();
  return check.end();
}

/** Checks a history within limits. */
function narrowly(
  history: readonly Operation[],
  bounds: Bounds,
): { verdict: 'ok' | 'violation' | 'undecided'; wasSplit: boolean } {
  const frontier = new Frontier(cell as AnyModel, bounds, everyTechnique);
  const actions = new Map<number, ReturnType<Frontier['invoke']>>();
  const events = eventsOf(history);
  for (let i = 0; i < events.length; i += 1) {
    const o = history[events[i]! >>> 1]!;
    if ((events[i]! & 1) === 1) {
      const passage = frontier.return(actions.get(o.id)!);
      const { wasSplit } = frontier;
      if (passage !== 'survived')
        return { verdict: passage === 'refused' ? 'violation' : 'undecided', wasSplit };
    } else if (o.outcome === 'info') frontier.invokeUnknown(o.op, undefined, () => JSON.stringify(o.op));
    else actions.set(o.id, frontier.invoke(o.op, o.value, o.completedAt));
  }
  return { verdict: frontier.isProved ? 'ok' : 'undecided', wasSplit: frontier.wasSplit };
}
