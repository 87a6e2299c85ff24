/** A real server loads a varied database and dumps it. The file and each dump must give the same here. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { linesOf } from '../cases.test-support.ts';
import { database } from '../testing/database.test-support.ts';
import { withRealServer } from '../testing/real-server.test-support.ts';

const file = resolve('sim/programs/servers/postgres/testing/varied.sql');
const program = `import pg from 'pg';
  for (const [user, text] of [
    ['shop', 'TABLE users'],
    ['reader', 'SELECT id FROM users'],
    ['shop', 'SELECT current_user, current_database(), sign_of(-1), lo_get(7000), * FROM totals, audit.log'],
    ['shop', "SELECT tablename, tableowner FROM pg_tables WHERE schemaname !~ '^(pg_|inf)' ORDER BY 1"],
    ['shop', "SELECT indexdef FROM pg_indexes WHERE tablename = 'users' ORDER BY 1"],
    ['shop', "BEGIN; INSERT INTO users DEFAULT VALUES RETURNING note; ROLLBACK"],
  ]) {
    const pool = new pg.Pool({ user, database: 'my shop' });
    console.log(JSON.stringify([await pool.query(text)].flat().map(({ rows }) => rows)));
    await pool.end();
  }`;

withRealServer((server) => {
  let expected: readonly string[];
  beforeAll(async () => {
    await server.run('createdb', 'my shop');
    await server.run('psql', '-f', file, 'my shop');
    expected = (await server.run(process.execPath, '--input-type=module', '-e', program)).split('\n');
  });

  test('the file that psql has run', async () => {
    expect(await linesOf(program, [], database(readFileSync(file, 'utf8')))).toEqual(expected);
  });

  test.each([
    [['pg_dump', 'my shop']],
    [['pg_dump', '--create', '--clean', '--if-exists', 'my shop']],
    [['pg_dump', '--inserts', '--use-set-session-authorization', 'my shop']],
    [['pg_dumpall']],
  ])('%j', async (command) => {
    expect(await linesOf(program, [], database(await server.run(...command)))).toEqual(expected);
  });
});
