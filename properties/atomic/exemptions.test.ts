/** Each exemption has a difference that it hides, and a real race beside that, which it must not hide. */
import { expect, test } from 'vitest';
import type { Json } from '../../core/observe-requests.ts';
import type { LeftOut } from './left-out.ts';
import type { DataChange, Outcome, OwnedStep } from './outcome.ts';
import { added, charge, key, outcome, roles, row, step } from './outcomes.test-support.ts';
import { judgeRace } from './race.ts';
import type { Roles } from './roles.ts';
import { isBeginningOfSerial } from './tokens.ts';

function judge(together: Outcome, order: Outcome, alone = order, more: Partial<Roles> = {}) {
  const leftOut: LeftOut[] = [];
  const judging = judgeRace(together, {
    roles: roles(more),
    isExcepted: () => false,
    requests: [],
    isIdempotent: false,
    hasJobs: false,
    repeats: 1,
    onLeftOut: (one) => leftOut.push(one),
  });
  let next = judging.next();
  while (next.done !== true) {
    const sides = next.value.order?.sides;
    next = judging.next(sides === undefined ? together : sides.length === 1 ? alone : order);
  }
  return { isRace: next.value !== null, leftOut };
}

const both = (changes: DataChange[], steps: OwnedStep[] = []) => outcome([200, 200], changes, steps);
const product = (before: Json, after: Json) => row('products', 1, before, after);
const write = (owner: number, name: string) => step(owner, name, ['db/products']);

test('a longer duration is left out as a guess, but a smaller sum of durations counts', () => {
  const run = (duration: number) => both([product({ duration: 0 }, { duration })]);
  expect(judge(run(40), run(30))).toEqual({
    isRace: false,
    leftOut: [
      { text: 'products.duration: it is larger, but its name says that it is a duration', isGuess: true },
    ],
  });
  expect(judge(run(15), run(30)).isRace).toBe(true);
});

test('a number of a moved sequence does not count, but an amount near it does', () => {
  const run = (amount: number) => both([added('orders', 1, { amount })]);
  expect(judge(run(73_000_002), run(73_000_001)).isRace).toBe(false);
  expect(judge(run(74_999_750), run(74_999_500)).isRace).toBe(true);
  expect(['730000', '7301', '7400', '730001'].map(isBeginningOfSerial)).toEqual([true, true, false, false]);
});

test('the number of a connection does not count, but an amount that reaches it does', () => {
  const run = (change: DataChange) => ({ ...both([change]), sessions: [43, 44] });
  expect(judge(run(added('orders', 1, { pid: 44 })), run(added('orders', 1, { pid: 43 }))).isRace).toBe(
    false,
  );
  expect(
    judge(run(product({ stock: 45 }, { stock: 44 })), run(product({ stock: 45 }, { stock: 43 }))).isRace,
  ).toBe(true);
});

test('a statement that no order has may mark a row, but must not lose an amount', () => {
  const order = both([product({ stock: 5 }, { stock: 3 })], [write(0, 'take'), write(1, 'take')]);
  const run = (after: Json) =>
    both([product({ stock: 5 }, after)], [write(0, 'take'), write(1, 'fall back')]);
  expect(judge(run({ stock: 3, marked: true }), order).isRace).toBe(false);
  expect(judge(run({ stock: 4 }), order).isRace).toBe(true);
});

test('a refused request may add a row, but must not leave one that its order removes', () => {
  const steps = [step(0, 'issue', ['db/orders']), step(1, 'refuse', ['db/orders'])];
  const used = row('orders', 1, { used: false }, { used: true });
  const removed = row('orders', 1, { used: false }, undefined);
  const alone = outcome([200, null], [used, added('orders', 2)]);
  const run = (...changes: DataChange[]) => outcome([200, 400], changes, steps);
  const kept = (why: string) => run(used, added('orders', 2), added('orders', 3, { why }));
  expect(judge(kept('busy'), kept('used'), alone).isRace).toBe(false);
  expect(judge(run(removed, added('orders', 2)), run(removed), alone).isRace).toBe(true);
});

test('middleware may count a refused request, but the request must not leave an amount in that row', () => {
  const name = 'UPDATE products SET visits = visits + 1';
  const run = (status: number | null, after: Json) =>
    outcome(
      [200, status],
      [product({ visits: 0, stock: 5 }, after)],
      [write(0, name), write(status === null ? 0 : 1, name)],
    );
  const isRace = (stock: number) =>
    judge(
      run(409, { visits: 2, stock }),
      run(200, { visits: 2, stock: 3 }),
      run(null, { visits: 1, stock: 4 }),
      { middleware: [name] },
    ).isRace;
  expect([isRace(4), isRace(3)]).toEqual([false, true]);
});

test('a higher version counts unless a further write explains it', () => {
  const run = (version: number, writes: number) =>
    both(
      [product({ version: 1 }, { version })],
      Array.from({ length: writes }, () => write(0, 'save')),
    );
  expect(judge(run(3, 2), run(2, 1)).isRace).toBe(false);
  expect(judge(run(3, 1), run(2, 1)).isRace).toBe(true);
});

test('a lost count in a short-lived key and a further POST that seems to compute are named as guesses', () => {
  const verify = charge({ to: 'ann' }, { name: 'POST /verifications' });
  const { isRace, leftOut } = judge(
    both([key('tries', '0', '1', 30_000), verify, verify]),
    both([key('tries', '0', '2', 30_000), verify]),
  );
  expect(isRace).toBe(false);
  expect(leftOut.flatMap(({ text, isGuess }) => (isGuess ? [text] : []))).toEqual([
    'tries: it has lost a count, but it expires within a minute',
    'POST /verifications: it was sent more often, but its path says that it only computes',
  ]);
});
