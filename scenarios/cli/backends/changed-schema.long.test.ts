/** `run --changed` compares the schemas that the old and the new set-up leave. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RunDocument } from '../../../reports/result/result.ts';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { commit } from '../../backends/changed/repository.test-support.ts';
import { installPackage, program, runNode } from '../tests/installed-package.test-support.ts';

const SCHEMA = `CREATE TABLE handles (name text); CREATE UNIQUE INDEX "IDX_1" ON handles (name);
CREATE TABLE notes (likes int); INSERT INTO notes VALUES (0);`;
const migration = (sql: string): string => `export const up = (db) => db.query(${JSON.stringify(sql)});`;

const files = {
  '.gitignore': 'node_modules\nstormglass-out',
  'schema.sql': SCHEMA,
  'migrations/001.mjs': migration(SCHEMA),
  'node_modules/migrator/main.mjs': `import { readdirSync } from 'node:fs';
    import pg from 'pg';
    const db = new pg.Pool({ host: 'db', user: 'app' });
    await db.query('CREATE TABLE done (name text, at timestamptz DEFAULT now())');
    for (const name of readdirSync('migrations')) {
      await (await import(process.cwd() + '/migrations/' + name)).up(db);
      await db.query('INSERT INTO done VALUES ($1)', [name]);
    }
    await db.end();`,
  'api.mjs': `import { createServer } from 'node:http';
    import pg from 'pg';
    const db = new pg.Pool({ host: 'db', user: 'app' });
    async function take(name) {
      if ((await db.query('SELECT 1 FROM handles WHERE name = $1', [name])).rowCount > 0) return 409;
      return (await db.query('INSERT INTO handles VALUES ($1) ON CONFLICT DO NOTHING', [name])).rowCount ? 201 : 409;
    }
    const like = () => db.query('UPDATE notes SET likes = likes + 1').then(() => 200);
    createServer(async ({ url }, response) => response.writeHead(await (url === '/like' ? like() : take(url))).end()).listen(80);`,
  'client.mjs': `const post = async (path) => (await fetch('http://api/' + path, { method: 'POST' })).text();
    export const take = ({ name }) => post('take/' + name);
    export const like = () => post('like');`,
  'scenarios.mjs': `import { atomicCalls, calls, postgres, scenario, services } from 'stormglass';
    const shop = (name, options, more) => scenario({
      name,
      process: services({ db: postgres(options), api: './api.mjs' }, { client: './client.mjs', ...more }),
      workload: calls({ take: ({ unique }) => ({ name: unique() }), like: {} }),
      properties: [atomicCalls({ skip: ['half-done', 'pools', 'bursts'] })],
    });
    export const job = shop('job', {}, { setup: ['./node_modules/migrator/main.mjs'] });
    export const file = shop('file', { schema: './schema.sql' });`,
};

test.each([
  ['job', 'migrations/002.mjs', migration('DROP INDEX "IDX_1"'), 1, 'handles', 'POST /take/*'],
  ['file', 'schema.sql', SCHEMA.replace('likes int', 'likes int, title text'), 0, 'notes', 'POST /like'],
])('%s: a change of %s selects those that use its table', (name, file, text, expected, table, route) => {
  const folder = folderWith(files);
  installPackage(folder, 'pg', '@electric-sql');
  commit(folder);
  writeFileSync(join(folder, file), text);
  const words = `run ${name} --scenario scenarios.mjs --workers 1 --no-shrink --json --changed`.split(' ');
  const { code, out } = runNode(folder, [program, ...words]);
  expect((JSON.parse(out) as RunDocument).scenarios[0]!.changed?.reasons).toEqual([
    { change: `${file}, table ${table}`, why: 'used by', operations: [route] },
  ]);
  expect(code).toBe(expected);
});
