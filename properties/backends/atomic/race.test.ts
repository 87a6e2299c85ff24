import { describe, expect, test } from 'vitest';
import type { Json } from '../../../core/observe-requests.ts';
import type { DataChange, Outcome } from './outcome.ts';
import { added, charge, key, outcome, roles, row, step } from './outcomes.test-support.ts';
import { type RaceFacts, checkRace } from './race.ts';
import { FIRST_SERIAL } from './tokens.ts';

/** Makes the outcome of a run. Each run gets another number, for its ids and times. */
type Make = (run: number) => Outcome;

interface Runs {
  readonly together: Make;
  readonly ab: Make;
  /** Default: as `ab`. */
  readonly ba?: Make;
  readonly a?: Make;
  readonly b?: Make;
}

function check({ together, ab, ba = ab, a, b }: Runs, facts: Partial<RaceFacts> = {}) {
  const makers: Record<string, Make | undefined> = { '0,1': ab, '1,0': ba, 0: a, 1: b };
  let run = 0;
  const defaults = {
    roles: roles(),
    isExcepted: () => false,
    requests: [],
    isIdempotent: false,
    hasJobs: false,
    repeats: 3,
  };
  const checking = checkRace(together(run), { ...defaults, ...facts });
  let next = checking.next();
  while (next.done !== true) {
    const { order } = next.value;
    next = checking.next((order === null ? together : makers[order.sides.join()]!)((run += 1)));
  }
  return next.value;
}

const differs = (runs: Runs, facts?: Partial<RaceFacts>) => {
  const race = check(runs, facts);
  return race === null || race === 'unsure' ? race : race.differs;
};
const both = (...changes: DataChange[]) => outcome([200, 200], changes);
const stock = (after: number) => row('products', 1, { id: 1, stock: 5 }, { id: 1, stock: after });
const uuid = (run: number, n: number) => `0000000${n}-0000-4000-8000-00000000000${run}`;
const time = (run: number) => `2030-01-01T00:00:0${run}.000Z`;

describe('responses', () => {
  const gone = (id: number) => row('admins', id, { id }, undefined);
  const lastAdmin = { ab: () => outcome([204, 409], [gone(1)]), ba: () => outcome([409, 204], [gone(2)]) };

  test('two successes are a race if each order refuses one request', () =>
    expect(check({ ...lastAdmin, together: () => outcome([204, 204], [gone(1), gone(2)]) })).toMatchObject({
      differs: 'responses',
      rows: [
        { label: 'response to A', cells: ['204', '204', '409'] },
        { label: 'response to B', cells: ['204', '409', '204'] },
        { label: 'admins 1', cells: ['removed', 'removed', '(none)'] },
        { label: 'admins 2', cells: ['removed', '(none)', 'removed'] },
      ],
    }));

  test('either order explains an outcome, but the statuses of one with the data of the other do not', () => {
    expect(differs({ ...lastAdmin, together: lastAdmin.ab })).toBeNull();
    expect(differs({ ...lastAdmin, together: lastAdmin.ba })).toBeNull();
    const a = () => outcome([204, null], [gone(1)]);
    expect(differs({ ...lastAdmin, a, together: () => outcome([204, 409], [gone(2)]) })).toBe('read');
  });

  test.each([409, 503])('a request that gets %i may count as not made, unless its write stays', (status) => {
    const runs = { ab: () => both(stock(3)), a: () => outcome([200, null], [stock(4)]) };
    expect(differs({ ...runs, together: () => outcome([200, status], [stock(4)]) })).toBeNull();
    expect(differs({ ...runs, together: () => outcome([200, status], [stock(4), added('orders', 1)]) })).toBe(
      'read',
    );
  });

  test('a failed request may also have been made, and a refused one must not', () => {
    const runs = { ab: () => both(stock(3)), a: () => outcome([200, null], [stock(4)]) };
    expect(differs({ ...runs, together: () => outcome([200, 503], [stock(3)]) })).toBeNull();
    expect(differs({ ...runs, together: () => outcome([200, 409], [stock(3)]) })).toBe('read');
  });

  test('a request that writes nothing and says so is refused, whatever its status', () => {
    const write = (side: 0 | 1) => step(side, 'UPDATE', ['db/products']);
    const runs = {
      ab: () => outcome([200, 200], [stock(3)], [write(0), write(1)]),
      a: () => outcome([200, null], [stock(4)], [write(0)]),
    };
    const saying = (body: string) => () => {
      const {
        responses: [a, b],
        ...rest
      } = outcome([200, 200], [stock(4)], [write(0)]);
      return { ...rest, responses: [a!, { ...b!, body }] };
    };
    expect(differs({ ...runs, together: saying('{"state":"conflict"}') })).toBeNull();
    expect(differs({ ...runs, together: saying('') })).toBe('read');
  });

  test('a repeated DELETE that differs only in its status is harmless', () => {
    const runs = {
      together: () => outcome([204, 204], [gone(1)]),
      ab: () => outcome([204, 404], [gone(1)]),
      ba: () => outcome([404, 204], [gone(1)]),
    };
    expect(differs(runs, { isIdempotent: true })).toBe('repeat');
    expect(differs(runs)).toBe('responses');
    const refunded = () => outcome([204, 204], [gone(1), stock(7)]);
    expect(differs({ ...runs, together: refunded }, { isIdempotent: true })).toBe('responses');
  });

  test('two PUTs with other bodies are a repeat only if no order refuses one', () => {
    const withSecond = (status: number): Runs => ({
      together: () => outcome([201, 201], [stock(4)]),
      ab: () => outcome([201, status], [stock(4)]),
      ba: () => outcome([status, 201], [stock(4)]),
    });
    expect(differs(withSecond(200), { isOverwrite: true })).toBe('repeat');
    expect(differs(withSecond(409), { isOverwrite: true })).toBe('responses');
  });
});

describe('data', () => {
  test('a lost update shows only its field', () =>
    expect(check({ together: () => both(stock(4)), ab: () => both(stock(3)) })).toMatchObject({
      differs: 'read',
      rows: [{ label: 'products 1: stock', cells: ['4', '3', '3'] }],
    }));

  test('data that no request reads makes a warning', () =>
    expect(
      differs({
        together: () => both(added('audit', 1), added('audit', 2)),
        ab: () => both(added('audit', 1)),
      }),
    ).toBe('unread'));

  test.each(['products', 'products.stock'])('except takes %s', (name) =>
    expect(
      differs(
        { together: () => both(stock(4)), ab: () => both(stock(3)) },
        { isExcepted: (one) => one === name },
      ),
    ).toBeNull(),
  );

  test('writes that no request has caused do not count', () => {
    const withWriter = (owner: 'stray' | 0) => ({
      together: () => outcome([200, 200], [stock(4)], [step(owner, 'sweep', ['db/products'])]),
      ab: () => outcome([200, 200], [], [step(0, 'sweep', [])]),
    });
    expect(differs(withWriter('stray'))).toBeNull();
    expect(differs(withWriter(0))).toBe('read');
  });

  test('background writes do not count in a table that requests write, too', () => {
    const withTicks =
      (...ids: number[]) =>
      () =>
        outcome(
          [200, 200],
          ids.map((id) => added('orders', id)),
          [step(0, 'order', ['db/orders']), ...ids.map(() => step('stray', 'tick', ['db/orders']))],
        );
    expect(differs({ together: withTicks(1), ab: withTicks(1, 2) })).toBeNull();
  });

  test('a key counts only if it lives for more than a minute', () => {
    const withLife = (ms: number) =>
      differs(
        {
          together: () => both(key('hits:7', undefined, '1', ms)),
          ab: () => both(key('hits:7', undefined, '2', ms)),
        },
        { roles: roles({ read: ['cache/hits:*'] }) },
      );
    expect([withLife(60_000), withLife(61_000)]).toEqual([null, 'read']);
  });

  test('the keys of a queue do not count', () => {
    const runs = { together: () => both(key('bull:id', '1', '9')), ab: () => both(key('bull:id', '1', '8')) };
    expect(differs(runs, { roles: roles({ queues: ['cache/bull:*'] }) })).toBeNull();
    expect(differs(runs)).toBe('unread');
  });

  test('an absent cache entry is no difference, and a stale one is', () => {
    const facts = { roles: roles({ caches: ['cache/product:*'] }) };
    const entry = (value: number) => key('product:1', undefined, `{"stock":${value}}`, 3_600_000);
    const orders = { ab: () => both(stock(4)), ba: () => both(stock(4), entry(4)) };
    expect(differs({ ab: orders.ba, together: () => both(stock(4)) }, facts)).toBeNull();
    expect(differs({ ...orders, together: () => both(stock(4), entry(4)) }, facts)).toBeNull();
    expect(differs({ ...orders, together: () => both(stock(4), entry(5)) }, facts)).toBe('read');
  });

  test('a second charge counts, unless it has the idempotency key of the first or was refused', () => {
    const withKey = (value: string, more = {}) =>
      charge({ cents: 5 }, { headers: { 'idempotency-key': value }, ...more });
    const withSecond = (second: DataChange) =>
      differs({ together: () => both(withKey('a'), second), ab: () => both(withKey('a')) });
    expect(withSecond(withKey('b'))).toBe('read');
    expect(withSecond(withKey('a'))).toBeNull();
    expect(withSecond(withKey('b', { isRefused: true }))).toBeNull();
  });
});

describe('noise', () => {
  const ids = { uuid, serial: (run: number, n: number) => FIRST_SERIAL + 10 * run + n };

  test.each(['uuid', 'serial'] as const)(
    'a generated %s is renamed, also in JSON and text, so its references count',
    (kind) => {
      const pointingTo =
        (parent: 1 | 2): Make =>
        (run) => {
          const id = (n: number) => ids[kind](run, n);
          return both(
            added('orders', id(1), { user: 'ann', at: time(run) }),
            added('orders', id(2), { user: 'bob', at: time(run) }),
            added('items', id(3), { note: JSON.stringify({ link: `/orders/${id(parent)}` }) }),
          );
        };
      expect(differs({ together: pointingTo(1), ab: pointingTo(1) })).toBeNull();
      expect(differs({ together: pointingTo(2), ab: pointingTo(1) })).toBe('read');
    },
  );

  test('the id of an entry in a stream is a time', () => {
    const entries =
      (second: (run: number) => string): Make =>
      (run) =>
        both(key('jobs', undefined, { lastId: second(run), first: `170000000000${run}-0` }));
    const runs = {
      together: entries((run) => `170000000000${run}-1`),
      ab: entries((run) => `170000000010${run}-0`),
    };
    expect(differs(runs, { roles: roles({ read: ['cache/jobs'] }) })).toBeNull();
  });

  test('an id that a request has brought is not renamed', () => {
    const ofUser = (n: number) => () => both(added('orders', 1, { user: uuid(0, n) }));
    expect(differs({ together: ofUser(1), ab: ofUser(2) }, { requests: [uuid(0, 1), uuid(0, 2)] })).toBe(
      'read',
    );
  });

  test('a short value is noise only if a repeat has another one', () => {
    const withCode =
      (code: (run: number) => number): Make =>
      (run) =>
        both(added('orders', 1, { code: code(run) }));
    const random = withCode((run) => 4_711 + 97 * run);
    expect(differs({ together: random, ab: random })).toBeNull();
    expect(differs({ together: withCode(() => 4_711), ab: withCode(() => 4_712) })).toBe('read');
  });

  test('a choice among a few values is noise, although each run has the same words', () => {
    const agents = (...names: string[]) =>
      both(...names.map((agent, i) => added('orders', i, { agent, team: 'ann bob' })));
    const ab: Make = (run) => (run < 8 ? agents('ann', 'ann') : agents('bob', 'ann'));
    expect(differs({ together: () => agents('bob', 'bob'), ab })).toBeNull();
  });

  test('there is no verdict if a repeat has other rows', () => {
    const together: Make = (run) => both(stock(4), ...(run === 0 ? [] : [added('orders', 1)]));
    expect(differs({ together, ab: () => both(stock(3)) })).toBe('unsure');
  });

  test('the numbers of a counter may come in any order, but not twice', () => {
    const numbered = (ann: number, bob: number) => () =>
      both(
        key('invoice:next', '6', String(Math.max(ann, bob))),
        added('invoices', 'a', { number: ann }),
        added('invoices', 'b', { number: bob }),
      );
    expect(differs({ together: numbered(8, 7), ab: numbered(7, 8) })).toBeNull();
    expect(differs({ together: numbered(7, 9), ab: numbered(7, 8) })).toBeNull();
    expect(differs({ together: numbered(7, 7), ab: numbered(7, 8) })).toBe('read');
  });
});

describe('one user sends a request twice', () => {
  const cancelled = row(
    'orders',
    7,
    { id: 7, state: 'open', total: '5.00' },
    { id: 7, state: 'cancelled', total: '5.00' },
  );
  const runsWith = (body: (run: number) => unknown): Runs => ({
    together: (run) => ({
      ...both(cancelled),
      responses: [run, run + 1].map((n) => ({
        status: '200',
        result: 'succeeded',
        body: JSON.stringify(body(n)),
      })),
    }),
    ab: () => outcome([200, 409], [cancelled]),
    ba: () => outcome([409, 200], [cancelled]),
  });
  const facts = { isRepeat: true, requests: ['POST /orders/7/cancel {"why":"late"}'] };

  test('it is a warning if the responses have only its values, times and the fields of the row', () => {
    const body = (run: number) => ({
      ok: true,
      id: 7,
      why: 'late',
      state: 'cancelled',
      total: 5,
      at: time(run),
    });
    expect(differs(runsWith(body), facts)).toBe('repeat');
    expect(differs(runsWith(body), { ...facts, isRepeat: false })).toBe('responses');
  });

  test('a second row stays a violation, also if no request reads it, unless it is in a log', () => {
    const withRows = (table: string): Runs => ({
      together: () => both(added(table, 1), added(table, 2)),
      ab: () => outcome([200, 409], [added(table, 1)]),
      ba: () => outcome([409, 200], [added(table, 1)]),
    });
    expect(['payments', 'audit_log'].map((table) => differs(withRows(table), facts))).toEqual([
      'responses',
      'repeat',
    ]);
  });

  test('so do tokens that look like times, and those that are the names of fields', () => {
    expect(
      differs(
        runsWith((run) => ({ token: 1_234_567_890 + run * 7_654_321 })),
        facts,
      ),
    ).toBe('responses');
    expect(
      differs(
        runsWith((run) => ({ [uuid(run, 1)]: true })),
        facts,
      ),
    ).toBe('responses');
  });

  test('two tokens stay a violation', () =>
    expect(
      differs(
        runsWith((run) => ({ token: uuid(run, 1) })),
        facts,
      ),
    ).toBe('responses'));
});

test('rows that only refer to each other in another way are named', () => {
  const made = (run: number, ...parents: number[]) =>
    both(
      ...[1, 2].map((n) => added('orders', uuid(run, n), { total: n })),
      ...parents.map((parent, i) =>
        added('items', uuid(run, 3 + i), { name: `item ${i}`, order: uuid(run, parent) }),
      ),
    );
  expect(check({ together: (run) => made(run, 1, 1), ab: (run) => made(run, 1, 2) })).toMatchObject({
    rows: [],
    links: [expect.stringContaining(`items ${uuid(0, 4)} → orders ${uuid(0, 1)}`)],
  });
});

test.each([
  [1, '1', ['"1"', '1', '1']],
  [null, 'null', ['"null"', 'null', 'null']],
  [[true], ['true'], ['["true"]', '[true]', '[true]']],
])('the value %j differs from its text', (value, text, cells) => {
  const having = (note: Json) => () => both(row('orders', 1, { id: 1, note: 'a' }, { id: 1, note }));
  expect(check({ together: having(text), ab: having(value) })).toMatchObject({
    rows: expect.arrayContaining([expect.objectContaining({ cells })]),
  });
  expect(check({ together: having(text), ab: having(value), ba: having(text) })).toBeNull();
});
