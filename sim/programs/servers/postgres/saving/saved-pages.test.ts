import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Driver } from '../../store.test-support.ts';
import { checkStore, drive } from '../../store.test-support.ts';
import { database } from '../testing/database.test-support.ts';

const begin = `import pg from 'pg';
  let one, other;
  async function connect(database = 'postgres', user = 'postgres') {
    const client = new pg.Client({ host: 'server', user, database }).on('error', () => undefined);
    await client.connect();
    return client;
  }
  const reconnect = async () => void ([one, other] = [await connect(), await connect()]);
  const sql = async (text, client = one) => [await client.query(text)].flat().at(-1).rows;
  async function dump() {
    const rows = [];
    const tables = await sql({ name: 'tables', text: "SELECT relname, EXISTS (SELECT FROM pg_constraint WHERE conrelid = c.oid AND contype = 'p') keyed FROM pg_class c WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition ORDER BY 1" }, other);
    for (const { relname: place, keyed } of tables)
      for (const { value } of await sql({ name: place, text: 'SELECT row_to_json(t.*) AS value FROM ' + place + ' t' }, other))
        rows.push({ place, key: keyed ? { id: value.id } : undefined, value });
    const rest = await sql({ name: 'rest', text: "SELECT last_value, is_called, (SELECT json_agg(id) FROM (SELECT id FROM users ORDER BY id) u) by_index, (SELECT json_agg(indexrelid::regclass) FROM pg_index WHERE indexrelid > 16383) indexes FROM users_id_seq" }, other);
    return { rows, rest };
  }
  await reconnect();
  await sql('SET enable_seqscan = off', other);
  await sql(\`
    CREATE TABLE users (id serial PRIMARY KEY, n int, t text);
    CREATE TABLE orders (id int PRIMARY KEY, owner int REFERENCES users ON DELETE CASCADE);
    CREATE UNLOGGED TABLE log (what text);
    CREATE TABLE parts (id int PRIMARY KEY) PARTITION BY RANGE (id);
    CREATE TABLE low PARTITION OF parts FOR VALUES FROM (0) TO (3);
    CREATE TABLE high PARTITION OF parts DEFAULT;
    CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (TG_OP); RETURN NULL; END';
    CREATE TRIGGER note AFTER INSERT OR UPDATE OR DELETE ON orders FOR EACH ROW EXECUTE FUNCTION note();
    INSERT INTO users (n) SELECT generate_series(1, 5);
    INSERT INTO orders VALUES (1, 1), (2, 1)\`);`;
const withPostgres = (work: (driver: Driver & { sql(text: string): unknown }) => void) =>
  drive(database(), begin, (driver) =>
    work(Object.assign(driver, { sql: (text: string) => driver.ask(`sql(${JSON.stringify(text)})`) })),
  );

/** Too long and too random for its page. */
const TOASTED = `(SELECT string_agg(md5(i || '$n'), '') FROM generate_series(1, 200) i)`;
const rare = [
  'TRUNCATE users RESTART IDENTITY CASCADE',
  'TRUNCATE log',
  'VACUUM users, log',
  'VACUUM FULL users',
  'CHECKPOINT',
  'CREATE TABLE extra AS SELECT $n AS n',
  'DROP TABLE extra',
  'ALTER TABLE extra RENAME TO renamed',
  'ALTER TABLE users ADD more int DEFAULT $n',
  'ALTER TABLE users DROP more',
  'CREATE UNIQUE INDEX by_n ON users (n)',
  'DROP INDEX by_n',
];
const usual = [
  'INSERT INTO users (n) VALUES ($n)',
  'INSERT INTO users (t) SELECT repeat(i::text, 300) FROM generate_series(1, 20) i',
  `UPDATE users SET t = ${TOASTED} WHERE id = $id`,
  'UPDATE users SET n = $n WHERE id <= $id',
  'UPDATE users SET id = id + 100 WHERE id = $id',
  'DELETE FROM users WHERE id % 6 = $id',
  'INSERT INTO orders VALUES ($id, $n) ON CONFLICT (id) DO UPDATE SET owner = $n',
  'BEGIN; DELETE FROM orders; ROLLBACK',
  'BEGIN; UPDATE users SET n = n + 1; SAVEPOINT s; DELETE FROM users; ROLLBACK TO s; COMMIT',
  'SELECT id FROM users FOR UPDATE',
  'DELETE FROM log WHERE ctid = (SELECT ctid FROM log LIMIT 1)',
  'INSERT INTO parts VALUES ($id)',
  'UPDATE parts SET id = $n WHERE id = $id',
];
const writes = fc
  .tuple(fc.constantFrom(...usual, ...usual, ...rare), fc.nat(5), fc.nat(5))
  .map(([text, id, n]) => text.replaceAll('$id', String(id)).replaceAll('$n', String(n)))
  .map((text) => `sql(${JSON.stringify(text)}).catch(() => sql('ROLLBACK'))`);

test('after any statements, the changes are exact and each state comes back, also after a power cut', async () => {
  await withPostgres((driver) => {
    const { ask, store, sql, restart } = driver;
    const [dump, state] = [ask('dump()'), store.save()];
    checkStore(driver, writes, 3);
    state.restore();
    expect(sql('CHECKPOINT')).toEqual([]);
    restart();
    ask('reconnect()');
    expect(ask('dump()')).toEqual(dump);
    expect(() => state.restore()).toThrow('its server has stopped or restarted');
  });
});

test('a table that is larger than the buffers comes back, with its index', async () => {
  await withPostgres(({ store, sql }) => {
    sql(`CREATE TABLE big (id int PRIMARY KEY, n int8, t char(900)) WITH (fillfactor = 10)`);
    sql(`INSERT INTO big SELECT i, 0, '' FROM generate_series(1, 1500) i`);
    const digest = () =>
      sql(
        `SELECT md5(string_agg(b::text, '')), pg_relation_size('big'), (SELECT count(*) FROM big WHERE id > 1490) FROM big b`,
      );
    const [saved, state] = [digest(), store.save()];
    for (const round of [1, 2]) {
      sql(`UPDATE big SET n = 9007199254740993 WHERE id = ${round}; UPDATE big SET n = n`);
      sql(
        `INSERT INTO big SELECT i, 0, '' FROM generate_series(2001, 3000) i; DELETE FROM big WHERE id > 1500`,
      );
      expect(state.changes()).toMatchObject([
        { place: 'big', key: { id: round }, before: { n: 0 }, after: { n: '9007199254740993' } },
      ]);
      state.restore();
      expect(digest()).toEqual(saved);
    }
  });
});

test('sequences move apart, unless they are higher already or cannot get so high', async () => {
  await withPostgres(({ store, sql }) => {
    sql(
      'CREATE SEQUENCE cached CACHE 10; CREATE SEQUENCE small AS smallint; CREATE SEQUENCE late START 900000',
    );
    const next = `SELECT nextval('users_id_seq') users, nextval('cached') cached, nextval('small') small, nextval('late') late`;
    sql(next);
    store.moveSequences!(100_000, 1_000);
    expect(sql(next)).toEqual([{ users: '100001', cached: '101001', small: '2', late: '900001' }]);
  });
});

test('a dropped table survives the checkpoint after its return, and a cached sequence repeats no value', async () => {
  await withPostgres(({ ask, store, sql }) => {
    sql('CREATE SEQUENCE numbers CACHE 10');
    const [dump, state] = [ask('dump()'), store.save()];
    sql(`SELECT nextval('numbers'); DROP TABLE orders, parts; CREATE TABLE later AS SELECT 1`);
    state.restore();
    expect(sql('CHECKPOINT')).toEqual([]);
    expect(ask('dump()')).toEqual(dump);
    expect(ask(`sql("SELECT nextval('numbers')", other)`)).toEqual([{ nextval: '1' }]);
    expect(sql(`SELECT nextval('numbers')`)).toEqual([{ nextval: '11' }]);
    expect(sql('INSERT INTO orders VALUES (1, 2)')).toEqual({
      error: expect.stringMatching(/^duplicate key/),
    });
  });
});

test('a listing reads a table that has got a visibility map since', async () => {
  await withPostgres(({ store, sql }) => {
    sql('CREATE TABLE fresh (id int PRIMARY KEY, t text)');
    sql(`INSERT INTO fresh SELECT i, 'the name of customer' FROM generate_series(1, 1000) i`);
    const state = store.save();
    sql(`UPDATE fresh SET t = 'another' WHERE id IN (1, 200, 400, 600, 800, 1000)`);
    expect(state.changes()).toHaveLength(6);
  });
});

test('other schemas and databases have their names in front', async () => {
  await withPostgres(({ ask, store, sql }) => {
    sql('CREATE DATABASE shop');
    ask(
      `connect('shop').then((client) => sql('CREATE SCHEMA s; CREATE TABLE s."A b" (n int)', globalThis.shop = client))`,
    );
    const state = store.save();
    ask(`sql('INSERT INTO s."A b" VALUES (1), (1)', shop)`);
    const change = { place: 'shop.s.A b', after: { n: 1 } };
    expect(state.changes()).toEqual([change, change]);
    state.restore();
    expect(ask(`sql('SELECT * FROM s."A b"', shop)`)).toEqual([]);
    sql('CREATE DATABASE later');
    expect(() => state.restore()).toThrow('a database was created or dropped since');
  });
});

test('the role and the database of a later login stay after a restore', async () => {
  await withPostgres(({ ask, store }) => {
    const state = store.save();
    ask(`connect('late', 'late').then((client) => void (globalThis.late = client))`);
    for (const _ of [1, 2]) {
      ask(`sql('DELETE FROM users', late)`);
      state.restore();
      const rows = ask(`sql('SELECT current_user u, current_database() d, count(*) FROM users', late)`);
      expect(rows).toEqual([{ u: 'late', d: 'late', count: '5' }]);
      expect(state.changes()).toEqual([]);
    }
  });
});

test('what cannot be saved is named; an open transaction is not listed', async () => {
  await withPostgres(({ ask, store, sql }) => {
    const state = store.save();
    sql('UPDATE users SET n = 9 WHERE id = 5');
    sql('BEGIN; DELETE FROM users');
    expect(() => store.save()).toThrow('The data of server cannot be saved: a transaction is open.');
    expect(() => state.restore()).toThrow('cannot be put back: a transaction is open');
    expect(state.changes()).toEqual([
      { place: 'users', key: { id: 5 }, before: { id: 5, n: 5, t: null }, after: { id: 5, n: 9, t: null } },
    ]);
    sql('LOCK users');
    expect(() => state.changes()).toThrow('a transaction has locked a table');
    sql(`PREPARE TRANSACTION 'p'`);
    expect(store.obstacle()).toBe('a prepared transaction is open');
    sql(`ROLLBACK PREPARED 'p'`);
    ask(`(void sql('SELECT pg_sleep(1)'), sleep(100))`);
    expect(store.obstacle()).toBe('a statement is running');
    sql('CREATE TEMP TABLE scratch (n int)');
    expect(store.obstacle()).toBe('a session has a temporary table');
    sql('DROP TABLE scratch');
    expect([store.obstacle(), state.obstacle()]).toEqual([
      null,
      'a session has made its first temporary table since',
    ]);
  });
});

test('saving and listing keep the hash of a run', async () => {
  const codes = await fc.sample(writes, { seed: 1, numRuns: 8 });
  const hashOf = (saves: boolean) =>
    withPostgres(({ ask, store }) => {
      const first = saves ? store.save() : null;
      for (const code of codes) {
        ask(code);
        first?.changes();
        if (saves) store.save();
        ask(`sql('SELECT ctid, xmin, pg_current_wal_insert_lsn(), pg_backend_pid(), random() FROM users')`);
      }
    });
  expect(await hashOf(true)).toBe(await hashOf(false));
});

test('it lists its unique indexes', () =>
  withPostgres(({ sql, store }) => {
    sql('CREATE UNIQUE INDEX ON users (n, t)');
    sql('CREATE INDEX ON users (t)');
    const keys = store.uniqueKeys!().filter(({ place }) => place === 'users');
    expect(keys.map(({ fields }) => fields.join()).sort()).toEqual(['id', 'n,t']);
  }));

test('backends forget the first pages of an empty table and its indexes, also one that rests for long', async () => {
  await withPostgres(({ ask, store, sql }) => {
    // 50 restores of these send more invalidations than their queue holds.
    sql(
      `CREATE TABLE empty (n int); ${'CREATE INDEX ON empty (n);'.repeat(99)} CREATE TABLE rested (n int PRIMARY KEY)`,
    );
    const state = store.save();
    const inOther = (text: string) => ask(`sql(${JSON.stringify(text)}, other)`);
    const addToRested = 'INSERT INTO rested VALUES (1); SELECT n FROM rested WHERE n = 1';
    for (const rounds of [0, 0, 50]) {
      expect(inOther(addToRested)).toEqual([{ n: 1 }]);
      expect(state.undo!()).toMatchObject([{ place: 'rested' }]);
      for (let round = 0; round < rounds; round += 1) {
        sql('INSERT INTO empty VALUES (1)');
        expect(state.undo!()).toMatchObject([{ place: 'empty', after: { n: 1 } }]);
      }
    }
    expect(inOther(addToRested)).toEqual([{ n: 1 }]);
  });
});
