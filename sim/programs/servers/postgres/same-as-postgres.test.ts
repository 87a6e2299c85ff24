/**
 * Locks, time limits, extensions: what a program sees is recorded from PostgreSQL 15, whose errors do
 * not name the awaited lock. Times are in tenths of a second.
 */
import { expect, test } from 'vitest';
import { linesOf } from './same-as-postgres.test-support.ts';

const programs: { readonly [what: string]: readonly [text: string, lines: readonly string[]] } = {
  'the first one that waits fails in a deadlock, and the other goes on at once': [
    `await a.query('BEGIN'); await b.query('BEGIN'); await set(a, 1); await set(b, 2);
     start = Date.now();
     const first = set(a, 2).catch(fails);
     await sleep(50);
     const second = set(b, 1).then(() => 'done');
     await first;
     log(await second);`,
    [
      '10 40P01 | deadlock detected | Process N waits for ShareLock on transaction N; blocked by process N.',
      'Process N waits for ShareLock on transaction N; blocked by process N. | while updating tuple (0,2) in relation "d" | DeadLockReport',
      '10 done',
    ],
  ],
  'an error frees the locks of its transaction, except those before a savepoint': [
    `await a.query('BEGIN'); await set(a, 1);
     const waiting = set(b, 1).then(() => log('got the row'));
     await sleep(20);
     await a.query('SELECT 1/0').catch(fails);
     await waiting;
     log(await free());
     await a.query('SELECT 1').catch(fails);
     log((await a.query('COMMIT')).command);
     await a.query('BEGIN'); await set(a, 1, 'kept'); await a.query('SAVEPOINT own'); await set(a, 2);
     await a.query('nonsense').catch(fails);
     log(await free());
     await a.query('ROLLBACK TO own'); await a.query('COMMIT');
     log((await a.query('SELECT s FROM d ORDER BY id')).rows);`,
    [
      '0 22012 | division by zero | int4div',
      '0 got the row',
      '0 [ 1, 2 ]',
      '0 25P02 | current transaction is aborted, commands ignored until end of transaction block | exec_simple_query',
      '0 ROLLBACK',
      '0 42601 | syntax error at or near "nonsense" | scanner_yyerror',
      '0 [ 2 ]',
      "0 [ { s: 'kept' }, { s: 'x' } ]",
    ],
  ],
  'every connection can empty and drop tables, and undo new ones': [
    `await b.query('BEGIN; CREATE TABLE u (id serial PRIMARY KEY); ROLLBACK');
     await b.query('TRUNCATE d');
     console.log((await a.query('SELECT * FROM d')).rowCount);
     await c.query('DROP TABLE d');
     await a.query('SELECT * FROM d').catch(({ code }) => console.log(code));`,
    ['0', '42P01'],
  ],
  'statements end at their time limits, and so do their transactions': [
    `await a.query('BEGIN'); await set(a, 1);
     await b.query("SET lock_timeout = '200ms'"); await b.query('BEGIN'); await set(b, 2);
     start = Date.now();
     await set(b, 1).catch(fails);
     log(await free());
     await b.query('ROLLBACK'); await b.query("RESET lock_timeout; SET statement_timeout = '300ms'");
     start = Date.now();
     await set(b, 1).catch(fails);
     await b.query('SELECT pg_sleep(2)').catch(fails);
     await b.query('SELECT pg_sleep(0.1)').then(() => log('in time'));`,
    [
      '2 55P03 | canceling statement due to lock timeout | while updating tuple (0,1) in relation "d" | ProcessInterrupts',
      '2 [ 2 ]',
      '3 57014 | canceling statement due to statement timeout | while updating tuple (0,1) in relation "d" | ProcessInterrupts',
      '6 57014 | canceling statement due to statement timeout | ProcessInterrupts',
      '7 in time',
    ],
  ],
  'extensions work on all connections': [
    `for (const name of ['pgcrypto', 'uuid-ossp', 'citext', 'pg_trgm', 'hstore', 'ltree', 'unaccent'])
       await a.query('CREATE EXTENSION "' + name + '"');
     const show = async (text) => console.log(JSON.stringify((await b.query('SELECT ' + text)).rows[0]));
     await show("encode(digest('abc', 'md5'), 'hex') AS d, length(gen_random_bytes(9)) AS r, length(gen_salt('bf')) AS s");
     await show("pgp_sym_decrypt(pgp_sym_encrypt('secret', 'k'), 'k') AS p, crypt('pw', '$2a$06$abcdefghijklmnopqrstuu') AS c");
     await show("uuid_generate_v5(uuid_ns_url(), 'a') AS u, length(uuid_generate_v4()::text) AS l");
     await show("'ABC'::citext = 'abc' AS c, similarity('word', 'wort') AS s, 'a=>1,b=>2'::hstore -> 'b' AS h, 'a.b.c'::ltree <@ 'a.b' AS t, unaccent('Hôtel') AS u");`,
    [
      '{"d":"900150983cd24fb0d6963f7d28e17f72","r":9,"s":29}',
      '{"p":"secret","c":"$2a$06$abcdefghijklmnopqrstuuXOw8daVruAKMR3X3ty3bsuEmsp0E2Ba"}',
      '{"u":"e1407479-3136-56c0-9908-bb02fb0339e2","l":36}',
      '{"c":true,"s":0.42857143,"h":"2","t":true,"u":"Hotel"}',
    ],
  ],
};

test.each(Object.entries(programs))('%s', async (_what, [text, lines]) => {
  expect(await linesOf(text)).toEqual(lines);
});
