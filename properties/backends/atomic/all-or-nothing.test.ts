import { describe, expect, test } from 'vitest';
import { checkHalfDone } from './all-or-nothing.ts';
import type { DataChange, Outcome, OwnedStep } from './outcome.ts';
import { added, key, outcome, roles, row, step } from './outcomes.test-support.ts';
import { isFinishedByRepeat, isReissued } from './repeats.ts';
import type { Roles } from './roles.ts';

const taken = row('products', 1, { id: 1, stock: 5 }, { id: 1, stock: 4 });
const take = step(0, 'UPDATE products', ['db/products'], 10);
const insert = step(0, 'INSERT INTO orders', ['db/orders'], 20);
const whole = outcome([200], [taken, added('orders', 1)], [take, insert]);

/** The program has crashed after its first write. */
const broken = (changes: readonly DataChange[], ...later: OwnedStep[]): Outcome => ({
  ...outcome([503], changes, [take, ...later]),
  hit: take,
});

function checker(
  left: Outcome,
  all = whole,
  more: Partial<Roles> = {},
  usual = all.changes.map(({ area }) => area),
) {
  return checkHalfDone(left, all, { roles: roles(more), isExcepted: () => false, usual });
}

test('a first write without the second is half done', () =>
  expect(checker(broken([taken]))).toMatchObject({
    differs: 'read',
    done: take,
    missing: insert,
    rows: [
      { label: 'products 1: stock', cells: ['4', '5', '4'] },
      { label: 'orders 1', cells: ['(none)', '(none)', 'added'] },
    ],
  }));

test('it is not half done if something finishes, undoes or marks it', () => {
  const later = (name: string, area: string) => step('stray', name, [area], 900);
  expect(checker(broken(whole.changes, later('INSERT INTO orders', 'db/orders')))).toBeNull();
  expect(checker(broken([], later('UPDATE products back', 'db/products')))).toBeNull();
  expect(
    checker(broken([taken, added('failures', 1)], later('INSERT INTO failures', 'db/failures'))),
  ).toBeNull();
});

test('a heartbeat after the fault handles nothing', () => {
  const beat = step('stray', 'UPDATE heartbeats', ['db/heartbeats'], 900);
  expect(checker(broken([taken], beat), whole, { routine: [beat.name] })?.differs).toBe('read');
});

test('a write at the next start handles nothing, unless the program has found the data', () => {
  const root = { kind: 'boot', host: 1 } as OwnedStep['root'];
  const start = step('stray', 'INSERT INTO instances', ['db/instances'], 900, { root });
  const check = step('stray', 'SELECT products', [], 800, { root, reads: ['db/products'] });
  expect(checker(broken([taken], start))?.differs).toBe('read');
  expect(checker(broken([taken], check, start))).toBeNull();
});

test('a write that such requests do not always make is optional', () =>
  expect(checker(broken([taken]), whole, {}, ['db/products'])).toBeNull());

test('a missing cache entry does not count', () => {
  const all = outcome(
    [200],
    [taken, key('product:1', undefined, '4')],
    [take, step(0, 'SET', ['cache/product:*'], 20)],
  );
  expect(checker(broken([taken]), all, { caches: ['cache/product:*'] })).toBeNull();
  expect(checker(broken([taken]), all)?.differs).toBe('read');
});

test('a missing line of a log, and a missing mail, make warnings', () => {
  const logged = outcome(
    [200],
    [taken, added('audit_log', 1)],
    [take, step(0, 'INSERT INTO audit_log', ['db/audit_log'], 20)],
  );
  expect(checker(broken([taken]), logged)?.differs).toBe('unread');
  const mail: DataChange = {
    kind: 'mail',
    area: 'smtp/mails',
    name: 'mail',
    after: { to: 'ann@example.com' },
  };
  expect(checker(broken([taken]), outcome([200], [taken, mail], [take]))?.differs).toBe('mail');
});

test('a sweep that is routine marks a request if it writes to its table', () => {
  const sweep = step('stray', 'UPDATE products expired', ['db/products'], 900);
  expect(checker(broken([taken], sweep), whole, { routine: [sweep.name] })).toBeNull();
});

test('neither a gap in a counter nor a get-or-create is a part', () => {
  const counter = row('products', 'next', { id: 'next', n: 6 }, { id: 'next', n: 7 });
  expect(
    checker(broken([counter]), outcome([200], [counter, added('orders', 1, { number: 7 })], [take, insert])),
  ).toBeNull();
  expect(checker(broken([taken]), whole, {}, ['db/orders'])).toBeNull();
});

test('a repeat finishes a request only if its caller saw a failure, and nothing is doubled', () => {
  const isFinished = (status: number, stock: number) => {
    const changes = [row('products', 1, { id: 1, stock: 5 }, { id: 1, stock }), added('orders', 1)];
    return isFinishedByRepeat({ ...outcome([status, 200], changes), hit: take }, whole, {
      roles: roles(),
      isExcepted: () => false,
    });
  };
  expect([isFinished(503, 4), isFinished(200, 4), isFinished(503, 3)]).toEqual([true, false, false]);
});

test('a login replaces the token of a failed sign-up, but nothing else that it has lost', () => {
  const done = step(0, 'INSERT INTO users', ['db/users']);
  const token = step(1, 'INSERT INTO tokens', ['db/tokens']);
  const login = [step(1, 'SELECT users', [], 0, { reads: ['db/users'] }), token];
  const isReplaced = (status: number, body: string, ...lost: OwnedStep[]) => {
    const first = outcome([status], [], [done, ...login]);
    const responses = [...first.responses, { status: '200', result: 'succeeded', body } as const];
    return isReissued({ ...first, responses, hit: done }, { done, lost }, roles());
  };
  const body = '{"token":"k3j9x7q2m5w8z1"}';
  expect([503, 409, 200].map((status) => isReplaced(status, body, token))).toEqual([true, true, false]);
  expect([isReplaced(503, body, insert, token), isReplaced(503, '{}', token)]).toEqual([false, false]);
});

describe('a job that a crash keeps from its queue', () => {
  /** A command of Redis that changes one key. */
  function command(text: string, area: string, atUs: number, action?: 'appends'): OwnedStep {
    const plain = step(0, text, [area], atUs);
    const use = { key: area, area, before: null, wasThere: false, isThere: true, isChanged: true };
    const facts = { ...plain.facts, ...(action && { action }) };
    return { ...plain, facts, keys: [{ ...use, isTemporary: false, ...(action && { isPushedTo: true }) }] };
  }
  const push = command('RPUSH q 1', 'cache/q', 20, 'appends');
  const pop = { ...command('BLPOP q', 'cache/q', 30), owner: 'job' } as const;
  const learnt = { logs: [], unusedCounts: [] };

  test.each([
    ['a list', key('q', undefined, ['1']), push],
    ['a set', key('q', undefined, ['1']), command('SADD q 1', 'cache/q', 20)],
  ])('is a violation, although it only repeats other data: %s', (_, job, write) =>
    expect(checker(broken([taken]), outcome([200], [taken, job], [take, write]), learnt)).toMatchObject({
      differs: 'read',
      missing: write,
    }),
  );

  test('is a violation in a table only if something reads that table, because it may be an audit', () => {
    const insert = step(0, 'INSERT INTO events', ['db/events'], 20);
    const all = outcome([200], [taken, added('events', 1, { topic: 'sold' })], [take, insert]);
    const differs = (...read: string[]) => checker(broken([taken]), all, { ...learnt, read })?.differs;
    expect([differs('db/products', 'db/events'), differs('db/products')]).toEqual(['read', 'unread']);
  });

  test('is a violation even if no request reads the data that remains', () => {
    const all = outcome([200], [taken, key('q', undefined, ['1'])], [take, push]);
    expect(checker(broken([taken]), all, { ...learnt, read: [] })?.differs).toBe('read');
  });

  test('is a violation if its worker writes nothing, unless a sweep queues it later', () => {
    const all = outcome([200], [taken], [take, push, pop]);
    const checked = (left: Outcome) =>
      checker(left, all, { ...learnt, queues: ['cache/q'] }, ['db/products', 'cache/q']);
    expect(checked(broken([taken]))).toMatchObject({ differs: 'read', missing: push });
    expect(checked(broken([taken], { ...push, owner: 'stray', takenUs: 900 }))).toBeNull();
    expect(checked(broken([taken], push))).toBeNull();
  });

  test('is a violation after a mark with the value 1, which is no first number of a counter', () => {
    const mark = key('name', undefined, '1');
    const checked = (text: string) => {
      const first = { ...command(text, 'cache/name', 10), reads: ['cache/name'] };
      const all = outcome([200], [mark, key('q', undefined, ['1'])], [first, push]);
      return checker({ ...outcome([503], [mark], [first]), hit: first }, all, learnt)?.differs;
    };
    expect([checked('SET name 1 NX'), checked('INCR name')]).toEqual(['read', undefined]);
  });

  test('is not finished by a repeat that succeeds without it', () => {
    const isFinished = (...steps: OwnedStep[]) =>
      isFinishedByRepeat(
        { ...outcome([503, 200], [taken], steps), hit: take },
        outcome([200], [taken], [take, push, pop]),
        { roles: roles({ queues: ['cache/q'] }), isExcepted: () => false },
      );
    expect([isFinished(take), isFinished(take, push)]).toEqual([false, true]);
  });

  test('differs from a count that no request uses', () => {
    const counted = outcome([200], [taken, key('q', '4', '5')], [take, command('INCR q', 'cache/q', 20)]);
    expect(checker(broken([taken]), counted, { logs: [], unusedCounts: ['cache/q'] })?.differs).toBe(
      'unread',
    );
    const scored = outcome([200], [taken, key('q', [['a', 4]], [['a', 5]])], counted.steps);
    expect(checker(broken([taken]), scored, { logs: [], unusedCounts: ['cache/q'] })?.differs).toBe('unread');
  });

  test('is a violation although many routes fill its list and one shows it, as with a log', () => {
    const logged = outcome([200], [taken, key('q', undefined, ['1'])], [take, push]);
    expect(checker(broken([taken]), logged, { logs: ['cache/q'] })?.differs).toBe('read');
  });
});
