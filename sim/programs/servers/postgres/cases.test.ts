import { expect, test } from 'vitest';
import { linesOf, testCases } from './cases.test-support.ts';

testCases('sample');

test('a user and a database that do not exist come into being', async () => {
  const program = `import pg from 'pg';
    const pool = new pg.Pool({ user: 'shop', password: 'any', database: 'orders' });
    await pool.query('CREATE TABLE t (); GRANT ALL ON t TO shop; ALTER DATABASE orders OWNER TO shop');
    const other = new pg.Pool({ database: 'more' });
    await other.query("TABLE t; ALTER DATABASE more SET work_mem = '5MB'");
    console.log(...Object.values((await pool.query('SELECT current_user, current_database()')).rows[0]));`;
  expect(await linesOf(program)).toEqual(['shop orders']);
});

test('a connection for replication is refused by name', async () => {
  const program = `import pg from 'pg'; await new pg.Client({ replication: 'database' }).connect();`;
  await expect(linesOf(program)).rejects.toThrow('connections for replication cannot be simulated');
});

test.each([
  ["COPY (SELECT 1) TO PROGRAM 'cat'", 'could not execute command "cat"'],
  ["COPY (SELECT 1) TO '/tmp/rows'", 'Read-only file system'],
  ["CREATE TABLESPACE more LOCATION '/tmp'", 'Read-only file system'],
  ['CREATE EXTENSION postgis', 'extension "postgis" is not available'],
  ["CREATE COLLATION c (provider = icu, locale = 'sv')", 'locale "sv" cannot be simulated'],
  ["CREATE COLLATION c (locale = 'sv_SE.utf8')", 'locale "sv_SE.utf8" cannot be simulated'],
  ["SELECT convert_to('é', 'LATIN1')", 'utf8_and_iso8859_1'],
])('what PGlite cannot do is refused by name: %s', async (statement, message) => {
  const program = `import pg from 'pg'; await new pg.Pool().query(${JSON.stringify(statement)});`;
  await expect(linesOf(program)).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    message: expect.stringContaining(message),
  });
});

test('bytes that are no messages harm no other connection', async () => {
  const program = `import { once } from 'node:events';
    import { connect } from 'node:net';
    import pg from 'pg';
    const pool = new pg.Pool();
    for (const junk of ['GET / HTTP/1.1\\r\\n\\r\\n', '\\0\\0\\0\\0', '\\0\\0\\0\\x08\\0\\x09\\0\\0']) {
      const socket = connect(5432, 'db').on('error', () => {}).resume();
      socket.write(junk);
      await once(socket, 'close');
    }
    console.log((await pool.query('SELECT count(*) FROM pg_stat_activity')).rows[0].count);`;
  expect(await linesOf(program)).toEqual(['1']);
});
