import { expect, test } from 'vitest';
import { drive } from '../../store.test-support.ts';
import { database } from '../testing/database.test-support.ts';

const begin = `import pg from 'pg';
  async function connect(database) {
    const client = new pg.Client({ host: 'server', user: 'postgres', database }).on('error', () => undefined);
    await client.connect();
    return client;
  }
  const main = await connect('postgres');
  await main.query('CREATE DATABASE shop');
  const shop = await connect('shop');
  await main.query('CREATE TABLE log (n bigint); INSERT INTO log SELECT 9007199254740993 FROM generate_series(1, 60)');
  await shop.query(\`
    CREATE TYPE role AS ENUM ('user', 'admin');
    CREATE DOMAIN size AS varchar(2) NOT NULL CHECK (VALUE IN ('s', 'xl'));
    CREATE TABLE teams (id serial PRIMARY KEY);
    CREATE TABLE "Users" (
      id uuid PRIMARY KEY DEFAULT gen_random_uuid(), email varchar(20) NOT NULL UNIQUE, roles role[], size size,
      state text CHECK (state IS NULL OR state IN ('new', 'old')), n int CHECK (n = 0 OR n > 5),
      team int REFERENCES teams, more json, at timestamptz NOT NULL DEFAULT now())\`);`;
const place = 'shop.Users';

test('lists the tables of all databases, and edits them', async () => {
  await drive(database(), begin, ({ store, ask, restart }) => {
    const tables = store.tables!();
    expect(tables.map((table) => table.place)).toEqual(['log', 'shop.teams', place]);
    expect(tables[0]!.rows).toEqual(Array(50).fill({ n: '9007199254740993' }));
    expect(tables[2]!.columns).toEqual([
      { name: 'id', type: 'uuid', isKey: true, isUnique: true },
      { name: 'email', type: 'text', isRequired: true, isUnique: true, maxLength: 20 },
      { name: 'roles', type: 'text', isList: true, choices: ['user', 'admin'] },
      { name: 'size', type: 'text', isRequired: true, choices: ['s', 'xl'], maxLength: 2 },
      { name: 'state', type: 'text', choices: ['new', 'old'] },
      { name: 'n', type: 'integer' },
      { name: 'team', type: 'integer', references: { place: 'shop.teams', column: 'id' } },
      { name: 'more', type: 'json' },
      { name: 'at', type: 'timestamp' },
    ]);
    const state = store.save();
    const insert = (email: string) => store.edit!({ place, set: { email, size: 's' } });
    expect(store.edit!({ place: 'shop.teams', set: {} })).toEqual({ row: { id: 1 } });
    expect([insert("a'\\"), insert('b')]).toMatchObject([
      { row: { email: "a'\\" } },
      { row: { email: 'b' } },
    ]);
    expect(insert('b')).toEqual({ error: expect.stringContaining('duplicate key') });
    const set = { roles: ['admin'], team: '1', more: { a: [1] } };
    expect(store.edit!({ place, where: { email: 'b', n: null }, set })).toMatchObject({
      row: { ...set, team: 1 },
    });
    expect(store.edit!({ place, where: { more: { a: [2] } }, set })).toEqual({ error: 'no row matches' });
    expect(store.edit!({ place, set: { x: 1 } })).toEqual({ error: 'there is no column x' });
    expect(store.edit!({ place: 'x', set })).toEqual({ error: 'there is no table x' });
    expect(store.edit!({ place: 'later.log', set: { n: 1 } })).toEqual({ row: { n: 1 } });
    expect(state.changes()).toHaveLength(4);
    state.restore();
    expect(store.tables!()).toEqual(tables);

    insert('c');
    ask(`shop.query('BEGIN; UPDATE "Users" SET n = 0').then(() => 0)`);
    expect(store.edit!({ place, where: {}, set: { n: 6 } })).toEqual({
      error: 'a transaction has locked it',
    });
    expect(ask(`shop.query('COMMIT').then(({ command }) => command)`)).toBe('COMMIT');
    restart();
    expect(
      ask(`connect('shop').then((one) => one.query('SELECT email FROM "Users"')).then(({ rows }) => rows)`),
    ).toEqual([{ email: 'c' }]);
  });
});
