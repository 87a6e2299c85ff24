/** Each exemption has a difference that it hides, and a real race beside that, which it must not hide. */
import { expect, test } from 'vitest';
import type { Json } from '../../../core/observe-requests.ts';
import type { LeftOut } from './left-out.ts';
import type { DataChange, Outcome, OwnedStep } from './outcome.ts';
import { added, charge, key, outcome, roles, row, step } from './outcomes.test-support.ts';
import { checkRace } from './race.ts';
import type { Roles } from './roles.ts';
import { isBeginningOfSerial } from './tokens.ts';

function check(together: Outcome, order: Outcome, alone = order, more: Partial<Roles> = {}) {
  const leftOut: LeftOut[] = [];
  const checking = checkRace(together, {
    roles: roles({ logs: [], ...more }),
    isExcepted: () => false,
    requests: [],
    isIdempotent: false,
    hasJobs: false,
    repeats: 1,
    onLeftOut: (one) => leftOut.push(one),
  });
  let next = checking.next();
  while (next.done !== true) {
    const sides = next.value.order?.sides;
    next = checking.next(sides === undefined ? together : sides.length === 1 ? alone : order);
  }
  const differs = typeof next.value === 'object' ? next.value?.differs : next.value;
  return { isRace: differs !== undefined, differs, leftOut };
}

const both = (changes: DataChange[], steps: OwnedStep[] = []) => outcome([200, 200], changes, steps);
const product = (before: Json, after: Json) => row('products', 1, before, after);
const write = (owner: number, name: string) => step(owner, name, ['db/products']);

test('a number that has grown by the seconds of the pause may be a duration, whatever its name', () => {
  const hit = write(0, 'find');
  const run = (seats: number, hitUntilUs = 900_000) => ({
    ...both([added('orders', 1, { seats })]),
    hit,
    hitUntilUs,
  });
  expect(check(run(1), run(0)).differs).toBe('bookkeeping');
  expect(
    [check(run(1, 20_000), run(0)), check(run(40), run(30)), check(run(0), run(1))].map(
      ({ differs }) => differs,
    ),
  ).toEqual(['read', 'read', 'read']);
});

test('a number of a moved sequence does not count, but an amount near it does', () => {
  const run = (amount: number) => both([added('orders', 1, { amount })]);
  expect(check(run(73_000_002), run(73_000_001)).isRace).toBe(false);
  expect(check(run(74_999_750), run(74_999_500)).isRace).toBe(true);
  expect(['730000', '7301', '7400', '730001'].map(isBeginningOfSerial)).toEqual([true, true, false, false]);
});

test('the number of a connection does not count, but an amount that reaches it does', () => {
  const run = (change: DataChange) => ({ ...both([change]), sessions: [43, 44] });
  expect(check(run(added('orders', 1, { pid: 44 })), run(added('orders', 1, { pid: 43 }))).isRace).toBe(
    false,
  );
  expect(
    check(run(product({ stock: 45 }, { stock: 44 })), run(product({ stock: 45 }, { stock: 43 }))).isRace,
  ).toBe(true);
});

test('a statement that no order has may mark a row, but must not lose an amount', () => {
  const order = both([product({ stock: 5 }, { stock: 3 })], [write(0, 'take'), write(1, 'take')]);
  const run = (after: Json) =>
    both([product({ stock: 5 }, after)], [write(0, 'take'), write(1, 'fall back')]);
  expect(check(run({ stock: 3, marked: true }), order).isRace).toBe(false);
  expect(check(run({ stock: 4 }), order).isRace).toBe(true);
});

test('a refused request may add a row, but must not leave one that its order removes', () => {
  const steps = [step(0, 'issue', ['db/orders']), step(1, 'refuse', ['db/orders'])];
  const used = row('orders', 1, { used: false }, { used: true });
  const removed = row('orders', 1, { used: false }, undefined);
  const alone = outcome([200, null], [used, added('orders', 2)]);
  const run = (...changes: DataChange[]) => outcome([200, 400], changes, steps);
  const kept = (why: string) => run(used, added('orders', 2), added('orders', 3, { why }));
  expect(check(kept('busy'), kept('used'), alone).isRace).toBe(false);
  expect(check(run(removed, added('orders', 2)), run(removed), alone).isRace).toBe(true);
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
    check(
      run(409, { visits: 2, stock }),
      run(200, { visits: 2, stock: 3 }),
      run(null, { visits: 1, stock: 4 }),
      { middleware: [name] },
    ).isRace;
  expect([isRace(4), isRace(3)]).toEqual([false, true]);
});

test.each(['version', 'likes'])(
  '%s may be a version if it rises with each write, beside other fields',
  (name) => {
    const run = (count: number, writes: number, state = 'paid') =>
      both(
        [product({ [name]: 1, state: 'open' }, { [name]: count, state })],
        Array.from({ length: writes }, () => write(0, 'save')),
      );
    expect(check(run(3, 2), run(2, 1)).differs).toBe('bookkeeping');
    expect(check(run(3, 1), run(2, 1)).differs).toBe('read');
    expect(check(run(3, 2, 'open'), run(2, 1, 'open')).differs).toBe('read');
  },
);

test('an exact count is no data if no request uses it, but a lost count and an amount are', () => {
  const run = (count: number, writes: number) =>
    both(
      [product({ loads: 0 }, { loads: count })],
      Array.from({ length: writes }, () => write(0, 'add')),
    );
  const differs = (together: Outcome, order: Outcome, unusedCounts = ['db/products']) =>
    check(together, order, order, { unusedCounts }).differs;
  expect([differs(run(1, 1), run(2, 2)), differs(run(1, 1), run(2, 2), [])]).toEqual(['unread', 'read']);
  expect([differs(run(1, 2), run(2, 2)), differs(run(10, 2), run(5, 1))]).toEqual(['read', 'read']);
});

test('a lost count in a short-lived key is named as a guess', () => {
  const { isRace, leftOut } = check(
    both([key('tries', '0', '1', 30_000)]),
    both([key('tries', '0', '2', 30_000)]),
  );
  expect(isRace).toBe(false);
  expect(leftOut.filter(({ isGuess }) => isGuess)).toMatchObject([
    { subject: 'tries', reason: 'it has lost a count, but it expires within a minute' },
  ]);
});

test.each([
  ['POST /graphql', 'writes', true],
  ['POST /verifications', 'writes', true],
  ['POST /verifications', undefined, false],
  ['POST /charges', 'reads', false],
  ['POST /charges', undefined, true],
] as const)('a further %s whose stub says "%s" is a race: %s', (name, effect, isRace) => {
  const post = charge({ to: 'ann' }, { name, effect });
  expect(check(both([post, { ...post }]), both([post])).isRace).toBe(isRace);
});

test('a 500 that no order gives is a warning if it leaves nothing behind, and a violation otherwise', () => {
  const first = added('orders', 1);
  const order = both([first, added('orders', 2)]);
  const alone = outcome([200, null], [first]);
  const differs = (status: number, ...changes: DataChange[]) =>
    check(outcome([200, status], [first, ...changes]), order, alone).differs;
  expect([differs(500), differs(500, added('items', 1)), differs(500, added('orders', 2))]).toEqual([
    'error',
    'read',
    'read',
  ]);
  expect([differs(503), check(outcome([200, 500], [first]), outcome([200, 500], [first])).differs]).toEqual([
    undefined,
    undefined,
  ]);
});

test('two inserts of a refused request are no undo, but an update after an insert is', () => {
  const first = added('orders', 1);
  const insert = (owner: number, atUs: number) => step(owner, 'insert', ['db/orders'], atUs);
  const mark = step(1, 'mark', ['db/orders'], 3, { reads: ['db/orders'] });
  const order = outcome([200, 409], [first], [insert(0, 1)]);
  const run = (last: OwnedStep) =>
    outcome([200, 409], [first, added('orders', 2)], [insert(0, 1), insert(1, 2), last]);
  const alone = outcome([200, null], [first], [insert(0, 1)]);
  expect([insert(1, 3), mark].map((last) => check(run(last), order, alone).isRace)).toEqual([true, false]);
});
