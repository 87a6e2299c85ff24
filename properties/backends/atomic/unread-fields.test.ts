import { expect, test } from 'vitest';
import type { FieldAccess } from '../../../core/observe-requests.ts';
import { checkHalfDone } from './all-or-nothing.ts';
import { describeHalfDone, unreadWords } from './findings.ts';
import type { OwnedStep } from './outcome.ts';
import { added, outcome, roles, row, step } from './outcomes.test-support.ts';
import { doubledBy } from './redelivery.ts';
import { unreadFieldsIn } from './unread-fields.ts';

const area = 'db/products';

function statement(text: string): OwnedStep {
  const plain = step(0, text, /update/i.test(text) ? [area] : [], 20);
  const facts = { ...plain.facts, kind: 'statement', syntax: 'sql' } as const;
  return { ...plain, facts, reads: [area] };
}

function command(given: Partial<FieldAccess>): OwnedStep {
  const access = { read: [], written: [], ...given };
  const isChanged = access.written.length > 0;
  const use = { key: 'k', area, before: '', wasThere: true, isThere: true, isTemporary: false };
  return step(0, 'command', isChanged ? [area] : [], 0, { keys: [{ ...use, isChanged, access }] });
}

/** Each step is a request of one route, which responds with 77. */
function unread(...steps: OwnedStep[]): readonly string[] {
  const requests = steps.map((one) => ({ kind: 'a', steps: [one], status: 200, isSafe: false, body: '77' }));
  return unreadFieldsIn(requests, [])[area] ?? [];
}

const update = statement('UPDATE products SET "views" = products."views" + $1, stock = 4 WHERE id = 1');

test.each([
  ['SELECT stock, count(*) FROM products', ['views']],
  ['SELECT id FROM products ORDER BY views', ['stock']],
  ['UPDATE products SET stock = stock - 1 WHERE stock > 0', ['views']],
  ['UPDATE products SET stock = views', ['stock']],
  ['SELECT * FROM products', []],
])('%s leaves %j unread', (text, fields) => expect(unread(update, statement(text))).toEqual(fields));

test('an increment is a read if its result is passed on', () =>
  expect(unread(command({ written: ['a', 'b'], results: { a: '77', b: '5' } }))).toEqual(['b']));

test('fields that differ between requests are all read if one is', () => {
  const writes = ['ann', 'bob'].map((name) => command({ written: [name, 'total'] }));
  expect(unread(...writes, command({ read: ['ann'] }))).toEqual(['total']);
});

const views = (n: number) => row('products', 1, { views: 0 }, { views: n });
const insert = step(0, 'INSERT INTO orders', ['db/orders'], 10);

test.each([
  [['views', 'stock'], false],
  [['stock'], true],
])('with %j unread, lost or doubled views do harm: %s', (fields, isHarmful) => {
  const known = roles({ unreadFields: { [area]: fields } });
  const found = checkHalfDone(
    { ...outcome([503], [added('orders', 1)], [insert]), hit: insert },
    outcome([200], [added('orders', 1), views(5)], [insert, update]),
    { roles: known, isExcepted: () => false, usual: ['db/orders', area] },
  );
  expect(found?.differs).toBe(isHarmful ? 'read' : 'unread');
  const twice = outcome([200, 200], [views(10)]);
  const doubled = doubledBy(outcome([200], [views(5)]), twice, [area], known, () => false);
  expect([doubled.rows.length, doubled.harmful.length]).toEqual([1, Number(isHarmful)]);
});

test('data is called unread only if every route has worked', () => {
  expect(unreadWords('it', [])).toBe('No request reads it.');
  expect(unreadWords('it', ['GET /a'])).toMatch(/^It is unknown .* GET \/a never worked/);
});

test('a write with only its driver on the stack is shown at a line of the program', () => {
  const frame = (line: string, owner = '') => ({ line, owner, column: 1, start: `${owner}:1:1` });
  const done = { ...insert, handler: 'api.js:1', stack: [frame('driver/pool.js:9', 'driver')] };
  const missing = { ...update, stack: [frame('api.js:3')] };
  const placeWith = (...steps: OwnedStep[]) =>
    describeHalfDone(
      { route: 'POST /a', text: '', call: 'a' },
      { differs: 'unread', done, missing, lost: [], rows: [], steps },
      'api crashes',
      { isRepeatable: false, reissuer: undefined, roles: roles() },
    ).violation.place;
  expect(placeWith({ ...insert, stack: [frame('api.js:2')] }, missing)).toBe('api.js:2');
  expect(placeWith(missing)).toBe('api.js:1');
});
