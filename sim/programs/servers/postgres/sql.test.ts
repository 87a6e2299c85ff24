import { expect, test } from 'vitest';
import { readsAndWrites } from './sql.ts';

const read = (text: string, ...values: string[]) => readsAndWrites(text, values);

test('reads a SELECT as people and ORMs write it', () => {
  const expected = {
    kind: 'select',
    table: 'members',
    reads: ['points'],
    where: { id: '7' },
    set: {},
    locks: false,
  };
  for (const text of [
    'SELECT points FROM members WHERE id = $1',
    'select "points" from "members" where "members"."id" = $1 limit 1',
    'SELECT "public"."members"."points" FROM "public"."members" WHERE ("public"."members"."id" = $1 AND 1=1) LIMIT 1 OFFSET 0',
    'SELECT "m"."points" AS "m_points" FROM "members" "m" WHERE (("m"."id" = $1)) ORDER BY "m"."id" ASC LIMIT 1;',
    'SELECT points::int AS p /* traced */ FROM members AS m WHERE m.id IN ($1::int) -- one',
  ])
    expect(read(text, '7'), text).toMatchObject(expected);
  expect(read('SELECT *, coalesce(a, 0) * 2 FROM t FOR UPDATE SKIP LOCKED')).toMatchObject({
    kind: 'select',
    table: 't',
    reads: ['*', 'a'],
    where: {},
    set: {},
    locks: true,
  });
  expect(read('SELECT a FROM t WHERE b IS NULL ORDER BY c DESC, d FOR KEY SHARE')).toMatchObject({
    where: { b: 'null' },
    locks: false,
  });
  expect(read("SELECT FROM audit.log WHERE who = 'O''Neil' FOR NO KEY UPDATE")).toMatchObject({
    table: 'audit.log',
    reads: [],
    where: { who: "O'Neil" },
    locks: true,
  });
});

test('reads the values of changes, and knows expressions', () => {
  expect(
    read(
      'UPDATE members SET points = $2, at = now(), "Name" = \'x\' WHERE id = $1 RETURNING points',
      '1',
      '5',
    ),
  ).toMatchObject({
    kind: 'update',
    table: 'members',
    reads: ['points'],
    where: { id: '1' },
    locks: true,
    set: { points: '5', at: null, Name: 'x' },
  });
  expect(
    read('UPDATE t SET n = n + $1, m = -1, o = $1 + (SELECT max(a) FROM b WHERE c = 1), p = null', '5'),
  ).toMatchObject({
    where: {},
    set: { n: null, m: '-1', o: null, p: 'null' },
  });
  expect(read('INSERT INTO bookings (member, points) VALUES ($1, $2) RETURNING *', '1', '5')).toMatchObject({
    kind: 'insert',
    table: 'bookings',
    reads: ['*'],
    where: {},
    set: { member: '1', points: '5' },
    locks: true,
  });
  expect(read('INSERT INTO t VALUES ($1), (2) ON CONFLICT (id) DO NOTHING', '1')).toMatchObject({
    kind: 'insert',
    set: {},
  });
  expect(
    read(
      'INSERT INTO t (id, n, m) VALUES ($1, $2, 3) ON CONFLICT (id) DO UPDATE SET n = EXCLUDED.n, m = t.m + 1',
      '1',
      '5',
    ),
  ).toMatchObject({ kind: 'update', where: { id: '1' }, set: { n: '5', m: null } });
  expect(read('DELETE FROM t WHERE id = $1', '1')).toMatchObject({ kind: 'delete', where: { id: '1' } });
});

test('knows the columns behind the names of a result, and what is added to a column', () => {
  expect(read('SELECT id AS a, "t"."n" "b", n + 1 AS c, count(*) AS d FROM t')).toMatchObject({
    reads: ['id', 'n', 'b'],
    aliases: { a: 'id', c: null, d: null },
  });
  expect(
    read('UPDATE t SET a = a + $1, b = t.b - 2, c = c * 2, d = a + 1, e = e + 1 + f', '5'),
  ).toMatchObject({
    set: { a: null, b: null, c: null, d: null, e: null },
    adds: { a: '5', b: '-2' },
  });
});

test('leaves out what is not simple', () => {
  for (const text of [
    'BEGIN',
    '',
    'SELECT 1',
    'SELECT a FROM t WHERE a > 1',
    'SELECT a FROM t WHERE a = 1 OR b = 2',
    'SELECT a FROM t WHERE a IN (1, 2)',
    'SELECT a FROM t WHERE a = b',
    'SELECT a FROM t WHERE a = 1 AND a = 2',
    'SELECT a FROM t WHERE lower(a) = $1',
    'SELECT a FROM t WHERE a = $2',
    'SELECT a FROM t, u WHERE a = 1',
    'SELECT a FROM t JOIN u ON t.a = u.a WHERE t.a = 1',
    'SELECT (SELECT 1 FROM u) FROM t',
    'SELECT a FROM t WHERE a = 1 LIMIT 1 OFFSET 1',
    "SELECT a FROM t WHERE a = E'\\n'",
    "SELECT a FROM t WHERE a = 'open",
    'SELECT a FROM t WHERE a = $$x$$',
    'UPDATE t SET a = 1 FROM u WHERE a = 2',
    'UPDATE t SET (a, b) = (1, 2)',
    'UPDATE t SET a = 1; DELETE FROM t',
    'WITH x AS (SELECT 1) SELECT * FROM x',
    'INSERT INTO t SELECT * FROM u',
  ])
    expect(read(text, '1'), text).toBeNull();
});
