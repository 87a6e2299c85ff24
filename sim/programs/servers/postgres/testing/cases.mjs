/** A program for a real server and for the simulated one. It prints a line for the case that it is given. */
import process from 'node:process';
import pg from 'pg';
import { setTimeout as sleep } from 'node:timers/promises';
const open = [];
const client = async (more) => {
  const c = new pg.Client(more);
  c.on('error', (e) => (c.died ??= e.code ?? e.message));
  await c.connect();
  open.push(c);
  return c;
};
const rows = async (c, q, v) => JSON.stringify((await c.query(q, v)).rows);
const code = (p) =>
  p.then(
    () => 'ok',
    (e) => `${e.code} ${e.message}`,
  );
const within = (ms, p) => Promise.race([p, sleep(ms, `no answer in ${ms} ms`)]);
const cases = {
  // The classic queue bug: no FOR UPDATE SKIP LOCKED. The second worker waits, and then takes the same job.
  async claim(a, b) {
    await a.query(
      "CREATE TABLE jobs (id int PRIMARY KEY, state text); INSERT INTO jobs VALUES (1,'new'),(2,'new')",
    );
    const claim =
      "UPDATE jobs SET state='taken' WHERE id = (SELECT id FROM jobs WHERE state='new' ORDER BY id LIMIT 1) RETURNING id";
    await a.query('BEGIN');
    const first = await rows(a, claim);
    const second = rows(b, claim);
    await sleep(100);
    await a.query('COMMIT');
    return `${first} ${await second}`;
  },
  // A sum that was read before the wait is written after it.
  async stale(a, b) {
    await a.query(
      'CREATE TABLE o (id int PRIMARY KEY, total int); CREATE TABLE items (n int); INSERT INTO o VALUES (1,0)',
    );
    const up = 'UPDATE o SET total = (SELECT sum(n) FROM items) WHERE id = 1';
    await a.query('BEGIN');
    await b.query('BEGIN');
    await a.query('INSERT INTO items VALUES (1)');
    await b.query('INSERT INTO items VALUES (10)');
    await a.query(up);
    const w = b.query(up);
    await sleep(100);
    await a.query('COMMIT');
    await w;
    await b.query('COMMIT');
    return rows(a, 'SELECT total FROM o');
  },
  // Single statements without BEGIN, from eight connections at once.
  async notExists(a) {
    await a.query('CREATE TABLE u (email int)');
    const all = await Promise.all([...Array(8)].map(() => client()));
    for (let n = 0; n < 100; n++)
      await Promise.all(
        all.map((c) =>
          c.query('INSERT INTO u SELECT $1::int WHERE NOT EXISTS (SELECT 1 FROM u WHERE email = $1)', [n]),
        ),
      );
    return 'duplicates: ' + ((await a.query('SELECT count(*) FROM u')).rows[0].count > 100);
  },
  async claimAuto(a) {
    await a.query(
      "CREATE TABLE q (id int PRIMARY KEY, state text); INSERT INTO q SELECT g, 'new' FROM generate_series(1, 400) g",
    );
    const all = await Promise.all([...Array(4)].map(() => client()));
    const got = [];
    await Promise.all(
      all.map(async (c) => {
        for (let n = 0; n < 100; n++)
          got.push(
            (
              await c.query(
                "UPDATE q SET state='taken' WHERE id = (SELECT id FROM q WHERE state='new' ORDER BY id LIMIT 1) RETURNING id",
              )
            ).rows[0]?.id,
          );
      }),
    );
    return 'a job was taken twice: ' + (new Set(got).size < got.length);
  },
  async rls(a) {
    await a.query(
      "CREATE ROLE tenant LOGIN; CREATE TABLE docs (owner text); INSERT INTO docs VALUES ('tenant'),('other'); ALTER TABLE docs ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON docs USING (owner = current_user); GRANT SELECT ON docs TO tenant",
    );
    const t = await client({ user: 'tenant', database: 'postgres' });
    return (await rows(t, 'SELECT current_user')) + (await rows(t, 'SELECT * FROM docs'));
  },
  async databases(a) {
    const made = await code(a.query('CREATE DATABASE other'));
    await a.query('CREATE TABLE users (id int)');
    const o = await client({ database: 'other' });
    return `${made}; ${await rows(o, 'SELECT current_database()')} ${await code(o.query('CREATE TABLE users (id int)'))}`;
  },
  async idleStartup(a) {
    const c = await client({ idle_in_transaction_session_timeout: 300 });
    await c.query('BEGIN');
    await c.query('SELECT pg_advisory_xact_lock(1)');
    return within(3000, code(a.query('SELECT pg_advisory_xact_lock(1)')));
  },
  async idleSet(a, b) {
    await b.query('SET idle_in_transaction_session_timeout = 300');
    await b.query('BEGIN');
    await sleep(1000);
    return `${await within(3000, code(b.query('SELECT 1')))}; other connection: ${await within(3000, code(a.query('SELECT 1')))}`;
  },
  async terminate(a, b) {
    const { pid } = (await b.query('SELECT pg_backend_pid() pid')).rows[0];
    const r = await rows(a, 'SELECT pg_terminate_backend($1)', [pid]);
    await sleep(200);
    return `${r} ${await within(3000, code(b.query('SELECT 1')))}; other connection: ${await within(3000, code(a.query('SELECT 1')))}`;
  },
  async cancel(a, b) {
    const { pid } = (await b.query('SELECT pg_backend_pid() pid')).rows[0];
    await a.query('SELECT pg_advisory_lock(5)');
    const w = code(b.query('SELECT pg_advisory_lock(5)'));
    await sleep(100);
    return `${await rows(a, 'SELECT pg_cancel_backend($1)', [pid])} ${await within(3000, w)}`;
  },
  async pool() {
    const all = await Promise.all([...Array(28)].map(() => code(client())));
    return `${all.filter((x) => x === 'ok').length + 2} of 30; max_connections ${await rows(open[0], 'SHOW max_connections')}`;
  },
  async concurrently(a, b) {
    await a.query('CREATE TABLE t (n int)');
    const alone = await code(a.query('CREATE INDEX CONCURRENTLY i0 ON t (n)'));
    await b.query('BEGIN');
    await b.query('INSERT INTO t VALUES (1)');
    const w = code(a.query('CREATE INDEX CONCURRENTLY i1 ON t (n)'));
    await sleep(200);
    await b.query('COMMIT');
    return `${alone}; with a writer: ${await within(3000, w)} ${await rows(b, "SELECT indisvalid FROM pg_index WHERE indexrelid = 'i1'::regclass")}`;
  },
  async sleepLock(a, b) {
    const w = a.query('SELECT pg_advisory_xact_lock(9), pg_sleep(1)');
    await sleep(300);
    const r = await rows(b, 'SELECT pg_try_advisory_xact_lock(9) got');
    await w;
    return r;
  },
  async clock(a) {
    const t = Date.now();
    await a.query('BEGIN');
    await a.query('SELECT pg_sleep(0.5)');
    await sleep(500);
    const r = await rows(
      a,
      'SELECT round(extract(epoch FROM clock_timestamp() - now())::numeric, 0) s, abs(extract(epoch FROM now()) * 1000 - $1) < 200 near',
      [t],
    );
    await a.query('COMMIT');
    return r;
  },
  async sleepTimeout(a) {
    await a.query('SET statement_timeout = 200');
    return code(a.query('SELECT pg_sleep(2)'));
  },
  async fifo(a, b) {
    // A waiting ALTER TABLE blocks readers that come later.
    await a.query('CREATE TABLE f (n int)');
    await a.query('BEGIN');
    await a.query('SELECT * FROM f');
    const w = b.query('ALTER TABLE f ADD m int');
    await sleep(100);
    const r = await within(1000, code((await client()).query('SELECT * FROM f')));
    await a.query('COMMIT');
    await w;
    return 'later reader: ' + r;
  },
  async oneStatementDeadlock(a, b) {
    // b's statement has locked row 1 and waits for row 2; then a wants row 1.
    await a.query('CREATE TABLE d (id int PRIMARY KEY, n int); INSERT INTO d VALUES (1,0),(2,0)');
    await a.query('BEGIN');
    await a.query('UPDATE d SET n = 1 WHERE id = 2');
    const w = code(b.query('UPDATE d SET n = 2 WHERE id IN (1, 2)'));
    await sleep(100);
    const r = await code(a.query('UPDATE d SET n = 1 WHERE id = 1'));
    await a.query('COMMIT');
    return `${r}; ${await w}`;
  },
  async script(a, b) {
    await a.query('CREATE TABLE log (n int); CREATE TABLE k (n int); INSERT INTO k VALUES (0)');
    await a.query('BEGIN');
    await a.query('UPDATE k SET n = 1');
    const w = code(b.query('BEGIN; INSERT INTO log VALUES (1); COMMIT; UPDATE k SET n = 2'));
    await sleep(100);
    await a.query('COMMIT');
    return (await w) + (await rows(a, 'SELECT count(*) FROM log'));
  },
  async copyOut(a) {
    return code(a.query('COPY (SELECT 1) TO STDOUT'));
  },
  async xmin(a) {
    await a.query('CREATE TABLE x (n int)');
    await a.query('BEGIN');
    const r = await rows(a, 'INSERT INTO x VALUES (1) RETURNING xmin::text = pg_current_xact_id()::text own');
    const s = await code(a.query('SELECT pg_export_snapshot()'));
    await a.query('ROLLBACK');
    return r + s;
  },
  async isolationLater(a) {
    await a.query('BEGIN');
    await a.query('SET LOCAL lock_timeout = 100');
    const r = await code(
      a.query(
        '/* a comment that an ORM or a tracer puts in front */ SET TRANSACTION ISOLATION LEVEL SERIALIZABLE',
      ),
    );
    await a.query('ROLLBACK');
    return r;
  },
  async commentSavepoint(a) {
    const c = '/* service=shop, route=/orders/:id, traceparent=00-abc */ ';
    await a.query('BEGIN');
    await a.query(c + 'SAVEPOINT s');
    const r = await code(a.query(c + 'ROLLBACK TO SAVEPOINT s'));
    await a.query('ROLLBACK');
    return r;
  },
  async password(a) {
    await a.query(
      "CREATE ROLE secret LOGIN PASSWORD 'right'; CREATE ROLE nobody; ALTER ROLE secret SET statement_timeout = '7s'",
    );
    const own = await client({ user: 'secret', password: 'right' });
    const refused = [
      await code(client({ user: 'secret', password: 'wrong' })),
      await code(client({ user: 'nobody' })),
    ];
    await own.query('DISCARD ALL');
    return [
      await rows(own, "SELECT session_user, current_setting('statement_timeout') t"),
      await code(own.query('SET ROLE postgres')),
      ...refused,
    ].join('; ');
  },
  async dropDatabase(a) {
    await a.query('CREATE DATABASE dropped');
    const user = await client({ database: 'dropped' });
    await user.query('CREATE TABLE t (n int)');
    const forced = await code(a.query('DROP DATABASE dropped WITH (FORCE)'));
    await sleep(100);
    return `${forced} ${user.died}`;
  },
  // The statement has begun, and other connections work while it waits for its rows.
  async copyIn(a, b) {
    await a.query('CREATE TABLE c (n int)');
    const copy = new pg.Query('COPY c FROM STDIN');
    const ended = new Promise((resolve) => copy.on('end', resolve));
    const wire = await new Promise((resolve) =>
      a.query(Object.assign(copy, { handleCopyInResponse: resolve })),
    );
    wire.sendCopyFromChunk(Buffer.from('1\n2'));
    const before = await rows(b, 'SELECT sum(n) FROM c');
    wire.sendCopyFromChunk(Buffer.from('0\n'));
    wire.endCopyFrom();
    await ended;
    return before + (await rows(b, 'SELECT sum(n) FROM c'));
  },
  async cancelRequest(a) {
    const sleeping = code(a.query('SELECT pg_sleep(5)'));
    await sleep(100);
    const ask = (key) => {
      const wire = new pg.Connection();
      wire
        .on('error', () => {})
        .on('connect', () => wire.cancel(a.processID, key))
        .connect(a.port, a.host);
    };
    ask(a.secretKey ^ 1);
    const wrong = await within(300, sleeping);
    ask(a.secretKey);
    return `${wrong}; ${await sleeping}`;
  },
  async activity(a, b) {
    await a.query('SELECT pg_advisory_lock(6)');
    const waiting = b.query('SELECT pg_advisory_lock(6)');
    await sleep(100);
    const seen = await rows(
      a,
      'SELECT backend_type, wait_event, pg_blocking_pids(pid) = ARRAY[pg_backend_pid()] mine FROM pg_stat_activity WHERE pid = $1',
      [b.processID],
    );
    await a.end();
    await waiting;
    return seen;
  },
  // The error is thrown in frames that were saved, and caught in one.
  async handler(a, b) {
    await a.query('CREATE TABLE h (id int PRIMARY KEY)');
    await a.query('BEGIN; INSERT INTO h VALUES (1)');
    const waiting = b.query(
      'DO $$ BEGIN FOR i IN 0..2 LOOP BEGIN INSERT INTO h VALUES (i); EXCEPTION WHEN unique_violation THEN PERFORM pg_sleep(0.01); INSERT INTO h VALUES (10); END; END LOOP; END $$',
    );
    await sleep(100);
    await a.query('COMMIT');
    await waiting;
    return rows(a, 'SELECT sum(id) FROM h');
  },
  async hangUp(a, b) {
    await a.query('CREATE TABLE g (n int); INSERT INTO g VALUES (0)');
    await a.query('BEGIN; UPDATE g SET n = n + 1');
    const waiting = code(b.query('UPDATE g SET n = n + 10'));
    await sleep(100);
    b.connection.stream.destroy();
    await waiting;
    await sleep(100);
    await a.query('COMMIT');
    await sleep(200);
    return rows(a, 'SELECT n FROM g');
  },
  async recursion(a) {
    await a.query(
      'CREATE FUNCTION deep(n int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN deep(n + 1); END $$',
    );
    return `${await code(a.query('SELECT deep(1)'))} ${await rows(a, 'SELECT 1 n')}`;
  },
  // Each error must give its part of the stack back.
  async manyErrors(a) {
    await a.query("SET max_stack_depth = '100kB'");
    for (let i = 0; i < 150; i++) await code(a.query('SELECT pg_sleep(0.001), 1 / (random() * 0)::int'));
    return rows(a, 'SELECT 1 n');
  },
  // Each one that waits keeps its buffers pinned.
  async manyWaiters(a) {
    for (const name of ['w', 'w1', 'w2', 'w3'])
      await a.query(
        `CREATE TABLE ${name} (id int PRIMARY KEY, n int, pad char(1000)) WITH (fillfactor = 10); INSERT INTO ${name} SELECT generate_series(0, 40), 0, ''`,
      );
    await a.query('BEGIN; UPDATE w SET n = 1 WHERE id = 0');
    const update =
      'UPDATE w SET n = w.n + 1 FROM w1, w2, w3 WHERE w.id = 0 AND w1.id = $1 AND w2.id = $1 AND w3.id = $1';
    const all = await Promise.all(Array.from({ length: 40 }, () => client()));
    const waiting = all.map((one, i) => code(one.query(update, [i])));
    await sleep(300);
    await a.query('COMMIT');
    return [...new Set(await Promise.all(waiting))].join();
  },
  async noFuture(a, b) {
    await a.query('CREATE TABLE stamps (at timestamptz)');
    const insert = a.query('INSERT INTO stamps SELECT clock_timestamp() FROM generate_series(1, 20000)');
    await sleep(20);
    const seen = await rows(b, 'SELECT count(*) FROM stamps WHERE at > clock_timestamp()');
    await insert;
    return seen;
  },
  async connectionCheck(a, b) {
    await a.query('SELECT pg_advisory_lock(20)');
    await b.query('SET client_connection_check_interval = 100');
    const waiting = code(b.query('SELECT pg_advisory_lock(21), pg_advisory_lock(20)'));
    await sleep(100);
    b.connection.stream.destroy();
    await waiting;
    return within(3000, code(a.query('SELECT pg_advisory_lock(21)')));
  },
  // A backend that ends must drop its temporary table, and waits for that.
  async lockedAtExit(a, b) {
    await b.query('CREATE TEMP TABLE own (n int)');
    const [{ name }] = (await b.query('SELECT pg_my_temp_schema()::regnamespace AS name')).rows;
    await a.query(`BEGIN; LOCK ${name}.own`);
    b.connection.stream.destroy();
    await sleep(200);
    await a.query('COMMIT');
    await sleep(200);
    return rows(a, "SELECT count(*) FROM pg_class WHERE relname = 'own'");
  },
  async order(a) {
    const words = 'bob,Anna,Zed,anna,Émile,_x,a-c,ab,a b,aB,a$c,a10,a-2,Ørn,Oz,ß,st,Яр,ёж';
    await a.query('CREATE TABLE words (word text PRIMARY KEY)');
    await a.query("INSERT INTO words SELECT string_to_table($1, ',')", [words]);
    const by = (collation) => `string_agg(word, ',' ORDER BY word COLLATE "${collation}") AS "${collation}"`;
    return rows(a, `SELECT ${['default', 'C', 'en-US-x-icu'].map(by)} FROM words`);
  },
  async icu(a) {
    await a.query(`
      CREATE COLLATION ci (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
      CREATE COLLATION ai (provider = icu, locale = 'de@colStrength=primary', deterministic = false);
      CREATE COLLATION num (provider = icu, locale = 'en-US-u-kf-upper-kn-true');
      CREATE TABLE mails (mail text COLLATE ci UNIQUE)`);
    const same =
      "SELECT 'é' = 'E' COLLATE ai a, 'é' = 'E' COLLATE ci b, '2' < '10' COLLATE num c, 'A' < 'a' COLLATE num d";
    return (await rows(a, same)) + (await code(a.query("INSERT INTO mails VALUES ('ann@'), ('Ann@')")));
  },
  async vector(a, b) {
    await a.query(`
      CREATE EXTENSION vector;
      CREATE TABLE points AS SELECT ARRAY[n, n % 7]::vector(2) AS at FROM generate_series(1, 200) n;
      CREATE INDEX ON points USING hnsw (at vector_l2_ops)`);
    return rows(b, "SELECT at FROM points ORDER BY at <-> '[9.2,2]' LIMIT 2");
  },
  async tls() {
    const { default: postgres } = await import('postgres');
    const url = `postgres://postgres@${process.env.PGHOST}:${process.env.PGPORT ?? 5432}/postgres`;
    const seen = [];
    for (const options of [{ ssl: true }, { connectionString: `${url}?sslmode=verify-full` }]) {
      const one = await client(options);
      seen.push(one.connection.stream.authorized, await rows(one, 'SELECT 1 n'));
    }
    for (const mode of ['require', 'verify-full', 'prefer'])
      seen.push((await postgres(`${url}?sslmode=${mode}`)`SELECT ${mode}::text AS mode`)[0].mode);
    return seen.join(' ');
  },
  async reload(a, b) {
    await a.query("ALTER SYSTEM SET work_mem = '5MB'");
    await a.query('SELECT pg_reload_conf()');
    await sleep(200);
    return (await rows(b, 'SHOW work_mem')) + (await rows(await client(), 'SHOW work_mem'));
  },
};
console.log(await cases[process.argv[2]](await client(), await client()));
process.exit();
