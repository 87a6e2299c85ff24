import { expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { statingFacts } from '../../../sim/programs/servers/notes.test-support.ts';
import { ObservedRun } from '../../observed-run.test-support.ts';
import { lostUpdates } from './lost-updates.ts';
import { differInClocks } from './parts.ts';

type How = 'replaced' | 'in one step' | 'cached';
type Value = string | null;
const [DATABASE, SHOP, OTHER_SHOP] = [0, 1, 2];

/** Two clients, whose calls reach a database through two shops. */
class Shops extends ObservedRun {
  #requests = 0;
  readonly #withFacts = statingFacts();

  constructor(except: readonly string[] = []) {
    super([lostUpdates({ except })], 3, 2);
    for (const id of [1, 2])
      this.see(2 + id, { kind: 'invoked', process: id, id, op: { f: 'pay', amount: 10 * id } });
  }

  override see(node: number, observation: Observation): this {
    return super.see(node, this.#withFacts(observation));
  }

  ask(
    cause: string,
    text: string,
    values: readonly string[] = [],
    from = cause === 'call 1' ? SHOP : OTHER_SHOP,
  ): string {
    const request = `0.1.${(this.#requests += 1)}`;
    const protocol = /^[A-Z]/.test(text) ? 'postgres' : 'redis';
    this.see(DATABASE, { kind: 'requestTaken', request, cause, from, protocol, text, values });
    return request;
  }

  /** `get` and `set` of a key. */
  get(call: number, before: Value, fields?: string[], key = 'balance'): this {
    const request = this.ask(`call ${call}`, `get ${key}`);
    return this.see(DATABASE, { kind: 'dataUsed', request, key, before, after: before, how: 'read', fields });
  }
  set(
    call: number,
    before: Value,
    after: Value,
    how: How = 'replaced',
    fields?: string[],
    key = 'balance',
  ): this {
    const request = this.ask(`call ${call}`, `set ${key} ${after}`);
    return this.see(DATABASE, {
      kind: 'dataUsed',
      request,
      key,
      before,
      after,
      how: how === 'in one step' ? undefined : 'replaced',
      fields,
      ...(how === 'cached' && { isTemporary: true }),
    });
  }

  /** @param done `UPDATE 1`, or the rows of a result */
  sql(
    call: number,
    text: string,
    values: string[],
    done: string | { [column: string]: string }[],
    inTransaction = false,
    request = this.ask(`call ${call}`, text, values),
  ): this {
    const [rows, tag] = typeof done === 'string' ? [[], done] : [done, `SELECT ${done.length}`];
    return this.see(DATABASE, {
      kind: 'statementRan',
      request,
      session: `${call}`,
      done: tag,
      rows,
      inTransaction,
    });
  }
}

test('a key: both requests are told side by side', () => {
  const [finding] = new Shops().get(1, '100').get(2, '100').set(1, '100', '90').set(2, '90', '80').findings;
  expect(finding).toMatchObject({
    rule: 'lost-update',
    message:
      'For c1 (pay amount 20), balance was read as 100, and later overwritten with 80. In between, it had become 90 for c0 (pay amount 10): that change is lost.',
    about: { key: 'balance' },
    details: [
      '            c1                              c0',
      '            pay amount 20                   pay amount 10',
      '   0.004 s                                  read 100',
      '   0.006 s  read 100',
      '   0.008 s                                  wrote 90',
      '   0.010 s  wrote 80',
    ],
  });
  expect(finding!.evidence.map(({ text }) => text)).toEqual([
    'read balance for c0: get balance',
    'read balance for c1: get balance',
    'changed balance for c0: set balance 90',
    'changed balance for c1: set balance 80',
  ]);
});

const select = 'SELECT points FROM members WHERE id = $1';
const update = 'UPDATE members SET points = $2 WHERE id = $1';

test.each([
  ['a plain read misses', select, '0', 1],
  ['a read that locks sees', `${select} FOR UPDATE`, '6', 0],
])('%s a change that is committed while it gives way', (_, read, points, findings) => {
  const run = new Shops();
  const request = run.ask('call 2', read, ['1']);
  run
    .see(DATABASE, { kind: 'statementPaused', request })
    .sql(1, 'UPDATE members SET points = points + $2 WHERE id = $1', ['1', '6'], 'UPDATE 1')
    .sql(2, read, ['1'], [{ points }], false, request)
    .sql(2, update, ['1', String(Number(points) + 19)], 'UPDATE 1');
  expect(run.findings).toHaveLength(findings);
});

test.each<[string, (run: Shops) => Shops]>([
  ['a seat that nobody had', (run) => run.get(2, null).set(1, null, 'ann').set(2, 'ann', 'bob')],
  [
    'a field of a document',
    (run) =>
      run
        .get(2, '{"a":1,"b":1}')
        .set(1, '{"a":1,"b":1}', '{"a":2,"b":1}')
        .set(2, '{"a":2,"b":1}', '{"a":1,"b":2}'),
  ],
  [
    'a field of a hash',
    (run) =>
      run
        .get(2, '{"a":"1"}', ['a'])
        .set(1, '{"a":"1"}', '{"a":"2"}', 'in one step')
        .set(2, '{"a":"2"}', '{"a":"3"}', 'replaced', ['a']),
  ],
  [
    'a row',
    (run) =>
      run
        .sql(2, select, ['7'], [{ points: '5' }])
        .sql(1, update, ['7', '6'], 'UPDATE 1')
        .sql(2, update, ['7', '8'], 'UPDATE 1'),
  ],
  [
    'a row that was read before the commit',
    (run) =>
      run
        .sql(1, 'BEGIN', [], 'BEGIN', true)
        .sql(1, update, ['7', '6'], 'UPDATE 1', true)
        .sql(2, select, ['7'], [{ points: '5' }])
        .sql(1, 'COMMIT', [], 'COMMIT')
        .sql(2, update, ['7', '8'], 'UPDATE 1'),
  ],
  [
    'an atomic update that another request overwrites',
    (run) =>
      run
        .sql(2, 'SELECT "m".* FROM "members" "m" WHERE "email" = $1', ['a@b.c'], [{ id: '7', points: '5' }])
        .sql(1, 'UPDATE members SET points = points + 1 WHERE id = $1', ['7'], 'UPDATE 1')
        .sql(2, update, ['7', '8'], 'UPDATE 1'),
  ],
])('finds %s', (_, happens) => {
  expect(happens(new Shops()).violated).toEqual(['lost-updates']);
});

const read = (run: Shops): Shops =>
  run.sql(
    2,
    'SELECT * FROM members WHERE id = $1',
    ['7'],
    [{ id: '7', points: '5', version: '1', seen: '2026-01-01 10:00:00' }],
  );
const changed = (run: Shops): Shops =>
  read(run).sql(
    1,
    'UPDATE members SET points = $2, version = version + 1, seen = $3 WHERE id = $1',
    ['7', '6', '2026-01-01T11:00:00'],
    'UPDATE 1',
  );

test.each<[string, (run: Shops) => Shops]>([
  ['a script, INCR or SET NX', (run) => run.get(2, '5').set(1, '5', '6').set(2, '6', '7', 'in one step')],
  [
    'WATCH: the transaction is refused',
    (run) => run.get(2, '5').set(1, '5', '6').get(2, '6').set(2, '6', '7'),
  ],
  ['the same value', (run) => run.get(2, null).set(1, null, 'yes').set(2, 'yes', 'yes')],
  ['a value that is as it was', (run) => run.get(2, '5').set(1, '5', '6').set(1, '6', '5').set(2, '5', '7')],
  ['no reading before', (run) => run.set(1, '5', '6').set(2, '6', '7')],
  [
    'a cache that two requests fill',
    (run) => run.get(2, null).set(1, null, 'old', 'cached').set(2, 'old', 'new', 'cached'),
  ],
  [
    'different fields of a hash',
    (run) =>
      run
        .get(2, '{"a":"1"}', ['a'])
        .set(1, '{"b":"1"}', '{"b":"2"}', 'replaced', ['b'])
        .set(2, '{"a":"1"}', '{"a":"2"}', 'replaced', ['a']),
  ],
  [
    'the time of the last visit',
    (run) =>
      run
        .get(2, '1766300000000')
        .set(1, '1766300000000', '1766300000001')
        .set(2, '1766300000001', '1766300000002'),
  ],
  [
    'a repetition of its own request after a lost connection',
    (run) => {
      run.get(2, '5');
      const request = run.ask('timer 2.1.9', 'set balance 6');
      run.see(DATABASE, {
        kind: 'dataUsed',
        request,
        key: 'balance',
        before: '5',
        after: '6',
        how: 'replaced',
      });
      return run.set(2, '6', '7');
    },
  ],
  [
    'an answer that another context of the program got',
    (run) => {
      run.get(2, '5').set(1, '5', '6');
      const request = run.ask('boot 2.1', 'get balance');
      run.see(DATABASE, { kind: 'dataUsed', request, key: 'balance', before: '6', after: '6', how: 'read' });
      return run.set(2, '6', '7');
    },
  ],
  [
    'an atomic update',
    (run) =>
      changed(run).sql(2, 'UPDATE members SET points = points + $2 WHERE id = $1', ['7', '1'], 'UPDATE 1'),
  ],
  [
    'a compared version',
    (run) => changed(run).sql(2, `${update} AND version = $3`, ['7', '8', '1'], 'UPDATE 0'),
  ],
  [
    'FOR UPDATE after a first look',
    (run) =>
      changed(run)
        .sql(2, `${select} FOR UPDATE`, ['7'], [{ points: '6' }])
        .sql(2, update, ['7', '8'], 'UPDATE 1'),
  ],
  [
    'a later look by a statement that is not simple',
    (run) =>
      changed(run)
        .sql(2, 'SELECT m.points FROM members m JOIN u ON u.id = m.id FOR UPDATE', [], [{ points: '6' }])
        .sql(2, update, ['7', '8'], 'UPDATE 1'),
  ],
  [
    'SERIALIZABLE, which refuses',
    (run) => changed(run).sql(2, update, ['7', '8'], '', true).sql(2, 'ROLLBACK', [], 'ROLLBACK'),
  ],
  [
    'an update that is rolled back',
    (run) => changed(run).sql(2, update, ['7', '8'], 'UPDATE 1', true).sql(2, 'ROLLBACK', [], 'ROLLBACK'),
  ],
  [
    'a change that is rolled back',
    (run) =>
      read(run)
        .sql(1, update, ['7', '6'], 'UPDATE 1', true)
        .sql(1, 'ROLLBACK', [], 'ROLLBACK')
        .sql(2, update, ['7', '8'], 'UPDATE 1'),
  ],
  [
    'an update that is undone up to a savepoint',
    (run) =>
      changed(run)
        .sql(2, 'SAVEPOINT a', [], 'SAVEPOINT', true)
        .sql(2, update, ['7', '8'], 'UPDATE 1', true)
        .sql(2, 'ROLLBACK TO SAVEPOINT a', [], 'ROLLBACK', true)
        .sql(2, 'COMMIT', [], 'COMMIT'),
  ],
  ['another row', (run) => changed(run).sql(2, update, ['8', '8'], 'UPDATE 1')],
  [
    'another column, and the time of the last change',
    (run) =>
      changed(run).sql(
        2,
        'UPDATE members SET name = $2, seen = $3 WHERE id = $1',
        ['7', 'Ann', '2026-01-01T12:00:00'],
        'UPDATE 1',
      ),
  ],
])('accuses nobody: %s', (_, happens) => {
  expect(happens(new Shops()).findings).toEqual([]);
});

test('an update before a savepoint counts, though the transaction went back to it', () => {
  const run = changed(new Shops())
    .sql(2, update, ['7', '8'], 'UPDATE 1', true)
    .sql(2, 'SAVEPOINT a', [], 'SAVEPOINT', true)
    .sql(2, 'ROLLBACK TO a', [], 'ROLLBACK', true)
    .sql(2, 'COMMIT', [], 'COMMIT');
  expect(run.findings).toHaveLength(1);
});

test('another statement that overwrites the same column is another kind of finding', () => {
  const variantOf = (text: string, points: string) =>
    changed(new Shops()).sql(2, text, ['7', points], 'UPDATE 1').findings[0]!.variant;
  expect(variantOf(update, '9')).toBe(variantOf(update, '8'));
  expect(variantOf(update.replace(' WHERE', ", note = 'bonus' WHERE"), '8')).not.toBe(variantOf(update, '8'));
});

test('names what may be overwritten', () => {
  const race = (except: string): readonly string[] =>
    new Shops([except]).get(2, '5').set(1, '5', '6').set(2, '6', '7').violated;
  expect([race('bal*'), race('balance'), race('other')]).toEqual([[], [], ['lost-updates']]);
  expect(changed(new Shops(['members.points'])).sql(2, update, ['7', '8'], 'UPDATE 1').findings).toEqual([]);
  expect(() => lostUpdates({ except: 'balance' as never })).toThrow('except is no list of texts');
  expect(() => lostUpdates({ but: [] } as never)).toThrow('there is no option "but"');
});

test('if both values are the time of their write, it is a warning', () => {
  const lost = (seconds: number) => {
    const [old, first, second] = [0, 1, 2].map(
      (n) => `{"weekly":"1970-01-01T00:00:${String(seconds + n).padStart(2, '0')}Z"}`,
    ) as [string, string, string];
    const [was, changed, written] = [old, first, second].map((value) => `last ${value}`) as [
      string,
      string,
      string,
    ];
    return new Shops().get(1, was).get(2, was).set(2, was, changed).set(1, changed, written);
  };
  expect([lost(0).violated, [...lost(0).watchers.warnings.values()].map(({ toRule }) => toRule)]).toEqual([
    [],
    ["lostUpdates({ rule: ['balance'] })"],
  ]);
  expect(lost(40).violated).toEqual(['lost-updates']);
});

test('two items of a list that differ only in their times are a violation', () => {
  const [first, second] = [1, 2].map((n) => `[{"at":"1970-01-01T00:00:0${n}Z"}]`) as [string, string];
  expect(new Shops().get(1, '[]').get(2, '[]').set(2, '[]', first).set(1, first, second).violated).toEqual([
    'lost-updates',
  ]);
});

/** Two calls of `discovered()`, whose requests both read order 1 before either writes it. */
function chains(body: object, column: string, secondWritesLater = false): Shops {
  const run = new Shops();
  const requests = [1, 2].map((id) => {
    const op = { f: 'PATCH /orders', $chain: [{ op: { body } }], fresh: ['5'] };
    run.see(2 + id, { kind: 'invoked', process: id, id: id + 2, op });
    return (): string => {
      const request = `http.${id}.${crypto.randomUUID()}`;
      const taken = { request, cause: `call ${id + 2}`, from: 2 + id, text: 'PATCH /orders/1', values: [] };
      run.see(id, { kind: 'requestTaken', protocol: 'http', place: '', ...taken });
      return request;
    };
  });
  const sql = (host: number, cause: string, text: string, done: Parameters<Shops['sql']>[3]): Shops =>
    run.sql(host, text, [], done, false, run.ask(cause, text, [], host));
  const [first, second] = requests.map((send) => send()) as [string, string];
  sql(SHOP, first, 'SELECT * FROM orders WHERE id = 1', [{ id: '1', [column]: '3' }]);
  sql(OTHER_SHOP, second, 'SELECT * FROM orders WHERE id = 1', [{ id: '1', [column]: '3' }]);
  sql(SHOP, first, `UPDATE orders SET ${column} = 2 WHERE id = 1`, 'UPDATE 1');
  const writer = secondWritesLater ? requests[1]!() : second;
  return sql(OTHER_SHOP, writer, `UPDATE orders SET ${column} = 5 WHERE id = 1`, 'UPDATE 1');
}

test('a generated request loses an update if it computes the value, and the finding names that request', () => {
  const [finding] = chains({ amount: 2 }, 'stock').findings;
  expect(finding?.message).toContain('For c1 (PATCH /orders/1), orders.stock (id 1) was read as 3');
});

test.each([
  ['an id from a response', { riderId: { $from: 4, at: ['body', 'id'] } }],
  ['a made-up value', { rider_id: { $fresh: 0 } }],
  ['a fixed value inside an object', { order: { riderId: 5 } }],
])('a generated request that only stores what it has sent loses no update: %s', (_, body) => {
  expect(chains(body, 'rider_id').findings).toEqual([]);
});

test('what one generated request has read does not count for the next one of its call', () => {
  expect(chains({ amount: 2 }, 'stock', true).findings).toEqual([]);
});

test.each<(ms: number) => string>([
  (ms) => String(ms / 1_000),
  (ms) => `${ms}.25`,
  (ms) => `${ms}000`,
  (ms) => `[${ms}000000]`,
  (ms) => new Date(ms).toUTCString(),
  (ms) => new Date(ms).toString(),
  (ms) => `at ${new Date(ms + 7_200_000).toISOString().replace('Z', '+02:00')}`,
  (ms) => `at ${new Date(ms).toISOString().replace('Z', '+00')}`,
])('a value is a time only if the clock agrees: %s', (format) => {
  const nowMs = 1_700_000_001_465;
  const values = [format(nowMs - 900), format(nowMs), format(nowMs + 535)] as const;
  expect(differInClocks(values, [nowMs, nowMs + 535])).toBe(true);
  expect(differInClocks(values, [nowMs + 60_000, nowMs + 60_535])).toBe(false);
});
