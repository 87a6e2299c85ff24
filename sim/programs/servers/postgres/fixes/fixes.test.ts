import { expect, test } from 'vitest';
import { messagesOf, query, statement } from '../protocol.ts';
import { statementIn } from '../wire.ts';
import { rowLock, withRowLock } from './row-locks.ts';
import { isCount, uniqueIndexes } from './unique-indexes.ts';

const INSERT = 'INSERT INTO users (email, team) VALUES ($1, $2)';
const isConstant = (value: string) => ['OPEN', 'true'].includes(value);

function indexesOf(text: string, values: readonly string[] = ['a@b', '7'], write = INSERT): string[] {
  return uniqueIndexes({ text, values }, { text: write, values: [] }, isConstant).map((index) =>
    index.statement.replace('CREATE UNIQUE INDEX ON ', '').slice(0, -1),
  );
}

test.each([
  ['SELECT 1 FROM users WHERE email = $1 AND $2 = team', 'users (email, team)'],
  ['SELECT EXISTS(SELECT 1 FROM users u WHERE lower(u.email) = lower($1))', 'users (lower(email))'],
  ['SELECT id FROM users WHERE email = $1 COLLATE "ci"', 'users ((email collate "ci"))'],
  ['SELECT id FROM users WHERE email ILIKE $1 LIMIT 1', 'users (lower(email))'],
  [`SELECT id FROM users WHERE data->>'email' = $1::text`, `users ((data->>'email'))`],
  ['SELECT id FROM users WHERE email = $1 AND NOT hidden', 'users (email) WHERE NOT hidden'],
  [`SELECT id FROM users WHERE email = $1 AND kind <> 'guest'`, `users (email) WHERE kind <> 'guest'`],
  [
    'SELECT 1 AS "row_exists" FROM (SELECT 1 AS dummy_column) "dummy_table" WHERE EXISTS (SELECT * FROM "users" "U" WHERE ( (("U"."email" = $1)) ) AND ( "U"."deletedAt" IS NULL )) LIMIT 1',
    'users ("email") WHERE "deletedAt" IS NULL',
  ],
  [
    'SELECT u.id FROM users AS u JOIN teams t ON t.id = u.team LEFT JOIN roles r ON r.id = u.role WHERE u.email = $1 AND t.slug = $2',
    'users (email, team)',
  ],
  [
    'select count(*) from "users" as "t0" where ("t0"."email" = $1 or "t0"."name" in ($1)) and "t0"."team" = $2',
    'users ("email", "team") | users ("name", "team")',
  ],
  ['SELECT 1 FROM users WHERE team = $2 AND first <= $1 AND last >= $1', ''],
  ['SELECT 1 FROM users WHERE team = $2 AND at BETWEEN $1 AND now()', ''],
  ['SELECT 1 FROM users WHERE email <> $1', ''],
  ['SELECT 1 FROM users WHERE id = $1', ''],
  ['SELECT 1 FROM teams WHERE email = $1', ''],
  [String.raw`SELECT 1 FROM users WHERE email = E'\n'`, ''],
])('the index for %s', (read, expected) => expect(indexesOf(read).join(' | ')).toBe(expected));

test('a constant makes the index partial, and a value of the request does not', () => {
  const read =
    'SELECT COUNT(*) FROM (SELECT "public"."User"."id" FROM "public"."User" WHERE ("public"."User"."email" = $1 AND "public"."User"."status" = CAST($2::text AS "public"."Status")) OFFSET $3) AS "sub"';
  const write = 'INSERT INTO "public"."User" ("email") VALUES ($1) RETURNING "public"."User"."id"';
  expect(indexesOf(read, ['a@b', 'OPEN', '0'], write)).toEqual([
    `"public"."User" ("email") WHERE "status" = 'OPEN'`,
  ]);
  expect(indexesOf(read, ['a@b', 'users', '0'], write)).toEqual(['"public"."User" ("email", "status")']);
  expect(indexesOf(`SELECT 1 FROM users WHERE email = 'a@b' AND active = true`, [])).toEqual([
    'users (email) WHERE active = true',
  ]);
});

test('an index states its rule, and names the columns of its key', () => {
  const text = 'SELECT 1 FROM users WHERE lower("email") = $1 AND team = $2 AND state = $3';
  const read = { text, values: ['a@b', '7', 'OPEN'] };
  expect(uniqueIndexes(read, { text: INSERT, values: [] }, isConstant)).toMatchObject([
    {
      rule: "No two rows of users with state = 'OPEN' can ever have the same email (in any case of letters) and team.",
      columns: ['email', 'team'],
    },
  ]);
});

test('an update needs an index only if it sets a checked column', () => {
  const read = 'SELECT 1 FROM users WHERE email = $1 AND uid <> $2';
  expect(indexesOf(read, undefined, 'UPDATE users SET email = $1 WHERE uid = $2')).toEqual(['users (email)']);
  expect(indexesOf(read, undefined, 'UPDATE users SET name = $1 WHERE uid = $2')).toEqual([]);
});

const lockOf = (text: string) =>
  rowLock({ text, values: [] }, { text: 'UPDATE users SET n = 1', values: [] });

test.each([
  ['SELECT n FROM users WHERE id = $1;', 'SELECT n FROM users WHERE id = $1 FOR UPDATE'],
  ['SELECT n FROM users -- one', 'SELECT n FROM users -- one\nFOR UPDATE'],
  [
    'SELECT * FROM teams t JOIN users "U" ON t.id = "U".team',
    'SELECT * FROM teams t JOIN users "U" ON t.id = "U".team FOR UPDATE OF "U"',
  ],
  ['SELECT coalesce(sum(n), 0) FROM users', undefined],
  ['SELECT DISTINCT n FROM users', undefined],
  ['SELECT now()', undefined],
])('the lock for %s', (read, expected) => expect(lockOf(read)?.statement).toBe(expected));

test('a read gets its lock with any values: in a transaction, or if it is prepared under a name', () => {
  const locks = [lockOf('SELECT n FROM users WHERE id = 1')!];
  const read = 'SELECT n FROM users WHERE id = 2';
  const sent = (bytes: Buffer, inTransaction: boolean) =>
    statementIn(Buffer.concat(messagesOf(bytes).map((one) => withRowLock(one, locks, inTransaction))))?.text;
  expect(sent(query(read), true)).toBe(`${read} FOR UPDATE`);
  expect(sent(statement(read), false)).toBe(`${read} FOR UPDATE`);
  expect(sent(query(read), false)).toBe(read);
  expect(sent(query('SELECT n FROM teams'), true)).toBe('SELECT n FROM teams');
});

test.each([
  ['SELECT COUNT (*) FROM users WHERE team = 7', true],
  ['SELECT n FROM (SELECT count(id) AS n FROM users) AS counted', true],
  ['SELECT count FROM users WHERE team = 7', false],
  [`SELECT 1 FROM users WHERE note = 'count(me)'`, false],
])('whether %s counts: %s', (text, expected) => expect(isCount({ text, values: [] })).toBe(expected));
