import { describe, expect, test } from 'vitest';
import type { DataChange, Outcome, OwnedStep } from '../../../../properties/backends/atomic/outcome.ts';
import {
  added,
  outcome,
  roles,
  row,
  step,
} from '../../../../properties/backends/atomic/outcomes.test-support.ts';
import { mongodb } from '../../../../sim/programs/servers/mongodb/definition.ts';
import { postgres } from '../../../../sim/programs/servers/postgres/definition.ts';
import { describeStatement } from '../../../../sim/programs/servers/postgres/facts.ts';
import { fixesFor } from '../kinds/race/fix-candidates.ts';
import { LeftOutLog } from '../plan/caps.ts';
import { settingsOf } from '../plan/options.ts';
import type { Asking, TrialChecker } from '../search/kind.ts';
import type { PairTrial } from '../search/pairs.ts';
import { Hosts } from '../world/hosts.ts';
import { effectsOf, firstDifference } from './effects.ts';
import { checkFix, observeUnfixed } from './verdict.ts';

function sql(owner: number, text: string, more: Partial<OwnedStep> = {}): OwnedStep {
  const { facts } = describeStatement({ text, values: [] });
  const areas = facts.touches?.map(({ name }) => `db/${name}`) ?? [];
  const isRead = facts.effect === 'reads';
  const reads = isRead ? areas : [];
  return step(owner, text, isRead ? [] : areas, 0, { facts, reads, connection: `${owner}`, ...more });
}

describe('candidates', () => {
  const READ = 'SELECT n FROM items WHERE id = 1';
  const WRITE = 'UPDATE items SET n = 2 WHERE id = 1';
  const inside = { inTransaction: true };
  const changes = { together: [1, 2].map((id) => added('seats', id, { item: 1 })), orders: [] };

  /** The last two steps of A decide. */
  function fixesOf(own: readonly OwnedStep[], others = [sql(1, WRITE)]) {
    const racing = [own.at(-2)!, own.at(-1)!] as const;
    const steps = [...own, ...others];
    const { facts, candidates } = fixesFor({
      steps,
      racing,
      changes,
      isConstant: () => false,
      fixesOf: () => postgres.fixes,
    });
    return [
      facts.filter((fact) => !fact.includes('conditional write')),
      candidates.map(({ statements }) => statements.map(({ text }) => text)),
    ];
  }

  test('without a transaction, nothing fits a lost update', () =>
    expect(fixesOf([sql(0, READ), sql(0, WRITE)])).toEqual([
      ['The read and the write are in no transaction, so FOR UPDATE cannot help.'],
      [],
    ]));

  test('a row that is checked and then changed needs a conditional write, and a new row does not', () => {
    const factsOf = (write: string) => {
      const reads = write.includes('WHERE') ? ['db/items'] : [];
      const steps = [sql(0, READ), sql(0, write, { reads })] as const;
      return fixesFor({
        steps,
        racing: steps,
        changes,
        isConstant: () => false,
        fixesOf: () => postgres.fixes,
      }).facts;
    };
    expect(factsOf('DELETE FROM items WHERE id = 1').at(-1)).toMatch(/conditional write.* was not tried/);
    expect(factsOf('INSERT INTO items (n) VALUES (2)').join()).not.toContain('conditional write');
  });

  test('the reads of both requests get the lock', () =>
    expect(
      fixesOf(
        [sql(0, READ, inside), sql(0, WRITE, inside)],
        [sql(1, 'SELECT * FROM items', inside), sql(1, WRITE, inside)],
      ),
    ).toEqual([
      ['The read and the write are in one transaction, but the read locks no row.'],
      [[`${READ} FOR UPDATE`, 'SELECT * FROM items FOR UPDATE']],
    ]));

  test('a count cannot lock, so the read of its parent does', () => {
    const insert = 'INSERT INTO seats (item) VALUES (1)';
    const own = [READ, 'SELECT count(*) FROM seats WHERE item = 1', insert].map((one) => sql(0, one, inside));
    expect(fixesOf(own, [sql(1, insert)])).toEqual([
      [
        'The read counts rows, and a unique index allows only one. It fits only if your limit is 1.',
        'The read returns no plain rows, so it cannot have FOR UPDATE.',
      ],
      [[`${READ} FOR UPDATE`], ['CREATE UNIQUE INDEX ON seats (item);']],
    ]);
  });

  test.each([
    [{}, { connection: 'other' }, "The write at b.ts:2 runs outside the request's transaction."],
    [{}, { connection: 'other', ...inside }, 'The transaction of the read does not include the write.'],
    [{ hasResult: false }, inside, 'The read finds no row, so FOR UPDATE locks nothing.'],
    [{}, { server: 5 }, 'The read and the write go to different servers, so no transaction covers both.'],
  ])('a read with %j and a write with %j', (read, write, fact) => {
    const own = [sql(0, READ, { ...inside, ...read }), sql(0, WRITE, { place: 'b.ts:2', ...write })];
    expect(fixesOf(own)[0]).toEqual([fact]);
  });
});

describe('the rows that a race has written', () => {
  const BY_EMAIL = "SELECT * FROM users WHERE email ILIKE 'a@b'";
  const ADD = "INSERT INTO users (email) VALUES ('a@b')";
  const SAVE = "UPDATE users SET email = 'a@b', balance = 90, active = true WHERE id = 1";
  const user = (id: number, before: object, after: object) =>
    row('users', id, { id, email: 'a@b', ...before }, { id, email: 'a@b', ...after });
  const two = (first: object, second = first) => [added('users', 1, first), added('users', 2, second)];
  const paid = (balance: number, id = 1) =>
    user(
      id,
      { at: '2024-01-01T00:00:00Z', balance: 100 },
      { at: `2024-01-01T00:00:${balance / 2}Z`, balance },
    );

  function fixesOf(
    texts: readonly [string, string],
    together: readonly DataChange[],
    inOrder: readonly DataChange[] = [],
  ) {
    const isSql = texts[0].startsWith('SELECT');
    const stepsOf = (owner: number) =>
      [
        step(owner, texts[0], [], 0, { reads: ['db/users'] }),
        step(owner, texts[1], ['db/users'], 0, { reads: /insert/i.test(texts[1]) ? [] : ['db/users'] }),
      ] as const;
    const racing = stepsOf(0);
    const { facts, candidates } = fixesFor({
      steps: [...racing, ...stepsOf(1)],
      racing,
      changes: { together, orders: [inOrder, inOrder] },
      isConstant: (value) => value === 'true',
      fixesOf: () => (isSql ? postgres : mongodb).fixes,
    });
    return { advice: facts.join('\n'), names: candidates.map(({ name }) => name) };
  }

  test.each<[string, readonly [string, string], readonly DataChange[]]>([
    ['users (lower(email))', [BY_EMAIL, ADD], two({ email: 'a@b' }, { email: 'A@b' })],
    ['users (lower(email))', [BY_EMAIL, SAVE], [1, 2].map((id) => user(id, { email: `${id}@b` }, {}))],
    [
      'users (lower(email)) WHERE active = true',
      [`${BY_EMAIL} AND active = true`, SAVE],
      [1, 2].map((id) => user(id, { active: false }, { active: true })),
    ],
    [
      "users ((data->>'tag'))",
      ["SELECT 1 FROM users WHERE data->>'tag' = 'x'", ADD],
      two({ data: { tag: 'x', n: 1 } }, { data: { tag: 'x', n: 2 } }),
    ],
    [
      'users (date(at))',
      ["SELECT 1 FROM users WHERE date(at) = '2024-01-01'", ADD],
      two({ at: '2024-01-01T01:00' }, { at: '2024-01-01T02:00' }),
    ],
    [
      'users (cards.number)',
      ['users.find({"cards.number":7})', 'users.insertOne({"cards":[]})'],
      two({ cards: [{ number: 7 }] }, { cards: [{ number: 3 }, { number: 7 }] }),
    ],
  ])('one value in two rows gets an index on %s', (label, texts, together) =>
    expect(fixesOf(texts, together).names).toEqual([`a unique index on ${label}`]),
  );

  test.each<[string, string, readonly DataChange[], (readonly DataChange[])?]>([
    ['one row is saved with all its columns', SAVE, [paid(90)]],
    ['two rows keep the value that they had', SAVE, [paid(90), paid(90, 2)]],
    ['two new rows have different values', ADD, two({ email: 'a@b' }, { email: 'c@d' })],
    ['the orders write both rows, too', ADD, two({ email: 'a@b' }), two({ email: 'a@b' })],
    ['the rows are in another table', ADD, [1, 2].map((id) => added('mails', id, { email: 'a@b' }))],
  ])('no index is advised if %s', (_, write, together, inOrder) =>
    expect(fixesOf([BY_EMAIL, write], together, inOrder).names).toEqual([]),
  );

  test('a lost update in PostgreSQL gets the conditional write and the row lock', () =>
    expect(fixesOf([BY_EMAIL, SAVE], [paid(90)], [paid(80)]).advice).toMatch(
      /FOR UPDATE alone[^]*UPDATE users SET balance = .* AND balance = [^]*SELECT … FOR UPDATE/,
    ));

  test('a lost update in MongoDB gets a filter, and no word of SQL', () => {
    const texts = [
      'users.find({"email":"a@b"})',
      'users.updateOne({"_id":1},{"$set":{"email":"a@b","balance":90}})',
    ] as const;
    const { advice, names } = fixesOf(texts, [paid(90)], [paid(80)]);
    expect(names).toEqual([]);
    expect(advice).toContain('users.updateOne({ _id, balance: <value that was read> }');
    expect(advice).not.toContain('UPDATE');
  });
});

const CHECK = 'SELECT 1 FROM items WHERE name = 1';
const INSERT = 'INSERT INTO items (name) VALUES (1)';

test('a call that hides an error, or loses a write, has changed', () => {
  const differenceTo = (more: Partial<OwnedStep>) =>
    firstDifference(
      [effectsOf('A', '200', [sql(0, INSERT)])],
      [effectsOf('A', '200', [sql(0, INSERT, more)])],
    );
  expect(differenceTo({})).toBeNull();
  expect(differenceTo({ error: 'duplicate' })).toBe('A meets an error: duplicate');
  expect(differenceTo({ hasResult: false })).toBe('A loses a write: INSERT INTO items (name) VALUES (?)');
});

describe('the verdict', () => {
  const request = { client: 0, route: 'add()', call: 'add', op: {} };
  const trial: PairTrial = {
    kind: 'race',
    case: {
      start: { call: 0, request: 0, then: [] },
      parties: [request, request],
      expected: { status: '200', writes: true },
      quietUs: 0,
      hasJobs: false,
      links: [],
    },
    schedule: { type: 'overlap', first: 0, hold: { name: CHECK, nth: 1 } },
    isOnOne: true,
    repeat: 0,
  };
  const hosts = new Hosts([], { servers: 0, clients: 2 } as ConstructorParameters<typeof Hosts>[1]);
  const checker: TrialChecker = {
    roles: roles(),
    hosts,
    settings: settingsOf({}, []),
    isRestoring: true,
    leftOut: new LeftOutLog(),
    allowsErrors: true,
  };
  const bySide = (first: number, own: number, other: number) => (first === 0 ? [own, other] : [other, own]);
  const rowsFor = (statuses: readonly number[]) =>
    statuses.filter((one) => one === 200).map((_, id) => added('items', id));

  /** `held` is held after its check, and the other request runs meanwhile. */
  function overlap(held: number, own: number, other = 200): Outcome {
    const hit = sql(held, CHECK);
    const late = sql(held, INSERT, own === 200 ? {} : { error: 'duplicate', commits: [] });
    const steps = [hit, sql(1 - held, CHECK), sql(1 - held, INSERT), late];
    return { ...outcome(bySide(held, own, other), rowsFor([own, other]), steps), hit, hitUntilUs: 1 };
  }

  function answer<T>(asking: Asking<PairTrial, T>, together: (held: number) => Outcome): T {
    let next = asking.next();
    while (next.done !== true) {
      const { schedule } = next.value;
      const [first = 0] = schedule.type === 'order' ? schedule.order.sides : [schedule.first];
      const steps = [sql(first, CHECK), sql(first, INSERT), sql(1 - first, CHECK)];
      const order = outcome(bySide(first, 200, 409), rowsFor([200]), steps);
      next = asking.next(schedule.type === 'order' ? order : together(first));
    }
    return next.value;
  }

  function verdictOf(together: (held: number) => Outcome) {
    const unfixed = answer(observeUnfixed(trial, checker), (held) => overlap(held, 200));
    return answer(checkFix(trial, unfixed!, checker), together);
  }

  test('a fix helps if the held request always loses', () =>
    expect(verdictOf((held) => overlap(held, 500))).toEqual({
      verdict: 'helps',
      loser: { request: 'A', status: '500', error: 'duplicate' },
    }));

  test.each<[string, (held: number) => Outcome]>([
    ['the race remains when B is held', (held) => overlap(held, held === 0 ? 500 : 200)],
    ['neither request succeeds', (held) => overlap(held, 500, 500)],
    ['did not reach a step', (held) => ({ ...overlap(held, 500), hit: null })],
    ['did not overlap', (held) => ({ ...overlap(held, 500), hitUntilUs: 0 })],
  ])('no fix is reported if: %s', (why, together) =>
    expect(verdictOf(together)).toMatchObject({ why: expect.stringContaining(why) }),
  );

  test('a race that does not show without the fix gives nothing to compare with', () =>
    expect(answer(observeUnfixed(trial, checker), (held) => overlap(held, 409))).toBeNull());
});
