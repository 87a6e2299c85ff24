/**
 * Compares the quick methods of `decide.ts` with the search of all orders, and with brute force.
 * Set STORMGLASS_DIFFERENTIAL=100000 in the environment to test that many histories of each kind.
 */
import { describe, expect, test } from 'vitest';
import type { Operation } from '../../history.ts';
import { isLinearizableByBruteForce } from '../brute-force.test-support.ts';
import { checkLinearizable } from '../check.ts';
import { componentsOf } from './components.ts';
import { decide, searchWindows } from './decide.ts';
import { linearize } from './linearize.ts';
import type { AnyModel } from '../model.ts';
import { casRegister } from '../models/cas-register.ts';
import { rightHistory, type Spelled } from '../models/differential.test-support.ts';
import { kv } from '../models/kv.ts';
import { monitorRegister } from '../monitors/register-monitor.ts';
import { Draws } from '../random-history.test-support.ts';
import { search } from './search.ts';

type Op = { f: string; value?: unknown; from?: unknown; to?: unknown };
type Kind = Spelled<{ now: unknown }, Op> & { model: AnyModel };

const many = Math.max(600, Number(process.env['STORMGLASS_DIFFERENTIAL'] ?? 0));
const timeout = 60_000 + 20 * many;

function kindOf(model: AnyModel, now: unknown, draw: Kind['draw']): Kind {
  return {
    model,
    draw,
    init: { now },
    outcomes(state, { f, value, from, to }) {
      if (f === 'read' || f === 'get') return [{ answer: state.now, next: state }];
      if (f === 'cas')
        return [{ answer: state.now === from, next: state.now === from ? { now: to } : state }];
      return [
        { answer: null, next: { now: f === 'append' ? `${String(state.now)}${String(value)}` : value } },
      ];
    },
    flip: () => undefined,
  };
}

const distinct = kindOf(casRegister, null, (draws, n) => {
  const kind = draws.below(10);
  if (kind < 4) return { f: 'read' };
  if (kind < 7) return { f: 'write', value: n };
  return { f: 'cas', from: n < 2 ? null : n - 1 - draws.below(Math.min(n, 3)), to: n };
});
const repeated = kindOf(casRegister, null, (draws) => {
  const kind = draws.below(3);
  if (kind === 2) return { f: 'cas', from: draws.below(3), to: draws.below(3) };
  return kind === 0 ? { f: 'read' } : { f: 'write', value: draws.below(3) };
});
const strings = kindOf(kv, '', (draws, n) =>
  draws.chance(45)
    ? { f: 'get' }
    : { f: draws.chance(40) ? 'put' : 'append', value: `${draws.chance(70) ? n : 'a'} ` },
);

/**
 * As Jepsen records it: a cas that found another value has failed. In most, a response or two are changed.
 */
function drawn(kind: Kind, seed: number, most: number): readonly Operation[] {
  const draws = new Draws(seed);
  const size = 3 + draws.below(most - 2);
  let { history } = rightHistory(
    draws,
    kind,
    size,
    [0, 10, 30][draws.below(3)]!,
    2 + draws.below(most > 100 ? 14 : 4),
  );
  for (let changes = draws.below(3); changes > 0; changes -= 1) {
    const reads = history.filter(
      (o) => o.outcome === 'ok' && o.value !== true && /read|get|cas/.test((o.op as Op).f),
    );
    const victim = reads[draws.below(reads.length)];
    const { op, value: seen } = history[draws.below(history.length)]!;
    const other = (op as Op).to ?? (op as Op).value ?? seen ?? kind.init.now;
    history = history.map((o) => (o === victim ? { ...o, value: (o.op as Op).f === 'cas' || other } : o));
  }
  const [component] = componentsOf(
    kind.model,
    history.filter((o) => o.value !== false),
  );
  return component?.operations ?? [];
}

const verdictOf = (model: AnyModel, operations: readonly Operation[]): string =>
  search(model, operations, 1e7).verdict;

/** Whether the order keeps real time, and is legal. */
function isValid(model: AnyModel, order: readonly Operation[]): boolean {
  let state = model.init();
  for (const { op, value } of order) if (state !== null) state = model.step(state, op, value);
  const keepsTime = order.every((o, i) => order.slice(i).every((later) => later.completedAt > o.invokedAt));
  return state !== null && keepsTime && new Set(order).size === order.length;
}

const completedIn = (operations: readonly Operation[]): number =>
  operations.filter((o) => o.outcome === 'ok').length;

/** An operation that overlaps no other. */
const inTurn = (id: number, op: Op, value: unknown = null): Operation => ({
  id,
  process: 0,
  op,
  value,
  outcome: 'ok',
  invokedAt: 2 * id,
  completedAt: 2 * id + 1,
  place: 0,
});

describe('the monitor of registers with distinct values', () => {
  test('agrees with brute force', { timeout }, () => {
    const relation = {
      init: distinct.init,
      next: (state: { now: unknown }, op: unknown, value: unknown) =>
        distinct
          .outcomes(state, op as Op, 0, 0)
          .flatMap(({ answer, next }) => (value === undefined || value === answer ? [next] : [])),
    };
    for (let seed = 0; seed < many; seed += 1) {
      const operations = drawn(distinct, seed, 8);
      const isRight = monitorRegister(casRegister, operations)?.violation === null;
      expect(isRight, `seed ${seed}`).toBe(isLinearizableByBruteForce(relation, operations));
    }
  });

  test('gives a valid order, or the first wrong response with a proof', { timeout }, () => {
    let refuted = 0;
    for (let seed = 0; seed < many; seed += 1) {
      const operations = drawn(distinct, seed, 30);
      const { order, violation } = monitorRegister(casRegister, operations)!;
      const searched = search(casRegister, operations, 1e7);
      expect(isValid(casRegister, order), `seed ${seed}`).toBe(true);
      expect(violation === null ? 'ok' : 'violation', `seed ${seed}`).toBe(searched.verdict);
      if (violation === null) {
        expect(completedIn(order), `seed ${seed}`).toBe(completedIn(operations));
        continue;
      }
      refuted += 1;
      const { failed, proof } = violation;
      const before = operations.filter((o) => o.completedAt < failed.completedAt);
      expect(order, `seed ${seed}`).toEqual(expect.arrayContaining(before));
      expect(proof, `seed ${seed}`).toContain(failed);
      expect(
        verdictOf(
          casRegister,
          proof.toSorted((a, b) => a.id - b.id),
        ),
        `seed ${seed}`,
      ).toBe('violation');
    }
    expect(refuted / many).toBeGreaterThan(0.3);
    expect(refuted / many).toBeLessThan(0.7);
  });

  test('leaves repeated values, and a cas that answered false, to the search', () => {
    const write = inTurn(0, { f: 'write', value: 1 });
    expect(monitorRegister(casRegister, [write, inTurn(1, { f: 'write', value: 1 })])).toBeNull();
    expect(monitorRegister(casRegister, [write, inTurn(1, { f: 'cas', from: 1, to: 2 }, false)])).toBeNull();
  });
});

describe.each([
  ['distinct values', distinct],
  ['repeated values', repeated],
  ['strings', strings],
])('with %s', (_, kind) => {
  const { model } = kind;

  test('the depth-first search finds an order if, and only if, there is one', { timeout }, () => {
    for (let seed = 0; seed < many; seed += 1) {
      const operations = drawn(kind, seed, 20);
      const found = linearize(model, operations, 1e7);
      expect(found === null ? 'violation' : 'ok', `seed ${seed}`).toBe(verdictOf(model, operations));
      if (found === null) continue;
      expect(isValid(model, found.order), `seed ${seed}`).toBe(true);
      expect(completedIn(found.order), `seed ${seed}`).toBe(completedIn(operations));
    }
  });

  test('no window of a correct history is refuted, and one of most others is', { timeout }, () => {
    const wrong = { all: 0, refuted: 0 };
    for (let seed = 0; seed < many / 4; seed += 1) {
      const operations = drawn(kind, seed, 45);
      const returns = operations.filter((o) => o.outcome === 'ok');
      const isRefuted = returns.some(
        (o) => searchWindows(model, operations, o.completedAt, 1e6).verdict === 'violation',
      );
      if (verdictOf(model, operations) === 'ok') expect(isRefuted, `seed ${seed}`).toBe(false);
      else {
        wrong.all += 1;
        wrong.refuted += Number(isRefuted);
      }
    }
    expect(wrong.refuted).toBeGreaterThan(0.9 * wrong.all);
  });

  test(
    'a long history gets the verdict of the search, and a proof that is wrong by itself',
    { timeout },
    () => {
      const verdicts = new Set<string>();
      let blamedWrites = 0;
      for (let seed = 0; seed < many / 50; seed += 1) {
        const operations = drawn(kind, seed, 1_500);
        const result = checkLinearizable(model, operations);
        const expected = search(model, operations, 200_000).verdict;
        verdicts.add(result.verdict);
        if (expected !== 'undecided') expect(result.verdict, `seed ${seed}`).toBe(expected);
        if (result.verdict !== 'violation') continue;
        if (/put|append|write/.test((result.operation.op as Op).f)) blamedWrites += 1;
        expect(verdictOf(model, result.history), `seed ${seed}`).not.toBe('ok');
      }
      expect([...verdicts]).toEqual(expect.arrayContaining(['ok', 'violation']));
      // If the budget ends before the wrong get is found, the explanation names a write that it contradicts.
      expect(blamedWrites).toBeLessThanOrEqual(many / 1_000);
    },
  );
});

test.each([
  [
    kv,
    { f: 'get' },
    '',
    [
      { f: 'put', value: 'a' },
      { f: 'append', value: 'b' },
    ],
    '"ab"',
  ],
  [
    casRegister,
    { f: 'read' },
    null,
    [
      { f: 'write', value: 1 },
      { f: 'cas', from: 1, to: 2 },
    ],
    '2',
  ],
])('the explanation of a long history names the true state (%#)', (model, read, initial, writes, state) => {
  const ops: Op[] = [...Array.from({ length: 600 }, () => read), ...writes, read];
  const operations = ops.map((op, id) => inTurn(id, op, op === read ? initial : op.f === 'cas' || null));
  expect(checkLinearizable(model as AnyModel, operations)).toMatchObject({ possible: [state] });
});

test('the search of all orders decides if the quicker methods have no budget left', () => {
  const { history } = rightHistory(new Draws(1), repeated, 50, 0);
  const budget = { shortcuts: 0, fullSearch: 10_000 };
  const { verdict, states } = decide(casRegister, history, budget);
  expect([verdict, budget.fullSearch]).toEqual(['ok', 10_000 - states]);
});
