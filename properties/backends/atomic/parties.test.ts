import { describe, expect, test } from 'vitest';
import type { Json } from '../../../core/observe-requests.ts';
import { lostCounts } from './lost-counts.ts';
import { foreignWriteIn, leakIn } from './other-users.ts';
import type { DataChange, Outcome, OwnedStep } from './outcome.ts';
import { added, key, outcome, roles, row, step } from './outcomes.test-support.ts';
import { checkOwnWork } from './own-work.ts';
import { doubledOrLost } from './start-ups.ts';

const never = () => false;

describe('own work', () => {
  const job = (...names: string[]) => names.map((name) => step('job', name, ['db/orders', 'db/items']));
  const order = (after: Json) => row('orders', 1, { state: 'new', runs: 0, note: null }, after);
  const usual = outcome(
    [200],
    [order({ state: 'done', runs: 1, note: null }), added('items', 1)],
    job('run'),
  );
  const labels = (slow: Outcome) => {
    const facts = { roles: roles(), isExcepted: never, requests: [], needsRepeats: false };
    const { value } = checkOwnWork(slow, usual, facts).next();
    return (value as readonly { label: string }[]).map(({ label }) => label);
  };

  test('a retry may leave a count, an error and a row for its attempt', () => {
    const changes = [
      order({ state: 'done', runs: 2, note: 'not found' }),
      added('items', 1),
      added('items', 2),
    ];
    expect(labels(outcome([200], changes, job('run', 'run')))).toEqual([]);
  });

  test('without a retry, the same differences count', () => {
    const changes = [order({ state: 'done', runs: 2, note: null }), added('items', 1)];
    expect(labels(outcome([200], changes, job('run')))).toEqual(['orders 1: runs']);
  });

  test('a retry that has not finished the work counts', () => {
    const changes = [order({ state: 'failed', runs: 2, note: null }), added('items', 1)];
    expect(labels(outcome([200], changes, job('run', 'run')))).toEqual(['orders 1: state']);
  });
});

describe('start-ups', () => {
  const rows = (together: DataChange[], ...references: DataChange[][]) =>
    doubledOrLost(
      { together: outcome([], together), references: references.map((changes) => outcome([], changes)) },
      roles(),
      never,
    ).map(({ label, cells }) => [label, ...cells]);
  const admins = (...ids: number[]) => ids.map((id) => added('admins', id));

  test('doubled rows count, and gaps in their ids do not', () => {
    expect(rows(admins(1, 2), admins(1))).toEqual([['admins', '2 added', '1 added']]);
    expect(rows(admins(2), admins(1))).toEqual([]);
  });

  test('a row for each start does not count, also after a restart', () =>
    expect(rows(admins(1, 2, 3), admins(1, 2), admins(1))).toEqual([]));

  test('amounts in new rows count', () =>
    expect(rows([added('products', 1, { cents: 1_000 })], [added('products', 1, { cents: 100 })])).toEqual([
      ['sum of products: cents', '1000', '100'],
    ]));
});

describe('other users', () => {
  const run = (bodies: string[], steps: OwnedStep[] = []): Outcome => ({
    ...outcome([], [], steps),
    responses: bodies.map((body) => ({ status: '200', result: 'succeeded', body })),
  });
  const ann = '{"mail":"ann@example.test"}';
  const bob = '{"mail":"bob7@example.test"}';
  const orders = [run([ann, bob]), run([ann, bob])];
  const facts = { sent: [[], []], known: [[], []] };

  test('a value of the other user counts, unless the baseline has given it to this one', () => {
    expect(leakIn(run([bob, bob]), orders, facts)?.values[0]).toBe('bob7@example.test');
    expect(
      leakIn(run([bob, bob]), orders, { ...facts, known: [['bob7@example.test', 'bob7'], []] }),
    ).toBeNull();
  });

  test('a value that the other request has stored for a moment does not count', () => {
    const lock = step(1, 'lock', ['db/locks'], 1, { values: ['bob7@example.test'] });
    const look = step(0, 'look', [], 2, { reads: ['db/locks'] });
    expect(leakIn(run([bob, bob], [lock, look]), orders, facts)).toBeNull();
  });

  test('a write has a foreign value only if its request has not read that', () => {
    const log = (side: number, user: string) => step(side, 'log', ['db/audit'], 1, { values: [user] });
    const serial = run([], [log(0, 'ann'), log(1, 'bob')]);
    const read = step(0, 'look', [], 0, { rows: [{ user: 'bob' }] });
    expect(foreignWriteIn(run([], [log(0, 'bob'), log(1, 'bob')]), [serial])).toMatchObject({
      side: 0,
      values: ['bob'],
    });
    expect(foreignWriteIn(run([], [read, log(0, 'bob'), log(1, 'bob')]), [serial])).toBeNull();
  });
});

test.each([
  ['a lost count', '98', '96', 1],
  ['all counted', '96', '96', 0],
  ['a bucket that has filled again between the requests', '96', '99', 0],
])('a burst: %s', (_, burst, serial, found) => {
  const run = (left: string) => outcome([200, 200, 200, 200], [key('left', undefined, left, 60_000)]);
  expect(lostCounts({ single: run('99'), serial: run(serial), burst: run(burst) }, never)).toHaveLength(
    found,
  );
});
