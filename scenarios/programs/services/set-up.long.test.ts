import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectWith, folderWith } from '../../../sim/programs/harness.test-support.ts';
import { cacheFolder } from '../../../sim/programs/index.ts';
import { calls, postgres, scenario, services } from '../../backends/index.ts';
import { reliableNetwork, ranOf } from './tests/application.test-support.ts';
import { cafe } from './set-up.test-support.ts';

const files = {
  'schema.sql': 'CREATE TABLE shelves (id int)',
  'more.sql': 'INSERT INTO shelves VALUES (7)',
  'tsconfig.json': '{ "compilerOptions": { "paths": { "colour": ["./red.ts"] } } }',
  'red.ts': `export default 'red';`,
  'blue.ts': `export default 'blue';`,
  'migrate.mts': `
    import pg from 'pg';
    import colour from 'colour';
    const db = new pg.Client({ host: 'db', user: 'app' });
    await db.connect();
    await db.query('CREATE EXTENSION "uuid-ossp"');
    await db.query('CREATE TABLE settings (n serial, id uuid DEFAULT uuid_generate_v4(), at timestamptz DEFAULT now(), colour text)');
    await db.query('INSERT INTO settings (colour) VALUES ($1)', [colour.default ?? colour]);
    await db.end();`,
  'server.mjs': `
    import { createServer } from 'node:http';
    import pg from 'pg';
    const pool = new pg.Pool({ host: 'db', user: 'app' });
    await pool.query("INSERT INTO settings (colour) VALUES ('new')");
    const { rows } = await pool.query('SELECT settings.*, shelves.id AS shelf FROM settings, shelves ORDER BY n');
    createServer((_, response) => response.end(JSON.stringify(rows))).listen(80);`,
  'client.mjs': `export const look = async () => (await fetch('http://web/')).json();`,
};

function store(from: string) {
  const db = postgres({ schema: [join(from, 'schema.sql'), join(from, 'more.sql')] });
  const process = services(
    { db, web: { run: 'server.mjs', ready: true } },
    { from, client: 'client.mjs', setup: ['migrate.mts'] },
  );
  return scenario({
    name: 'store',
    clients: 1,
    durationMs: 1_500,
    network: reliableNetwork,
    process,
    workload: calls({ look: {} }),
    properties: [],
  });
}

test('each seed begins with the migrated database, and has the same hash without the cache', async () => {
  const from = projectWith(files);
  const world = store(from);
  const [first, second] = [await ranOf(world), await ranOf(world, 2)];
  expect(first.calls[0]!.value).toMatchObject([{ n: 1, colour: 'red', shelf: 7 }, { colour: 'new' }]);
  expect(second.calls[0]!.value).toMatchObject([first.calls[0]!.value[0], { colour: 'new' }]);

  const cache = cacheFolder(process.cwd())!;
  for (const name of readdirSync(cache)) if (name.startsWith('setup-')) rmSync(join(cache, name));
  expect((await ranOf(store(from), 2)).hash).toBe(second.hash);

  writeFileSync(join(from, 'tsconfig.json'), files['tsconfig.json'].replace('red', 'blue'));
  expect((await ranOf(store(from))).calls[0]!.value[0].colour).toBe('blue');
});

test('a job that fails, or that never ends, is named, and is no violation', async () => {
  const from = folderWith({
    ...files,
    'bad.mjs': `throw new Error('no such column');`,
    'waits.mjs': `import { connect } from 'node:net'; setInterval(() => connect(80, 'vault').on('error', () => {}), 60_000);`,
    'idle.mjs': 'setInterval(() => {}, 60_000);',
  });
  await expect(ranOf(cafe(from, { setup: [{ run: 'bad.mjs', args: ['up'] }] }))).rejects.toMatchObject({
    code: 'BAD_SETUP',
    message: expect.stringMatching(/^.*no such column\n {2}The set-up failed in .*bad\.mjs up\./),
  });
  await expect(ranOf(cafe(from, { setup: ['idle.mjs'] }))).rejects.toThrow(
    /idle\.mjs has not ended after 10 simulated minutes/,
  );
  await expect(ranOf(cafe(from, { setup: ['waits.mjs'] }))).rejects.toMatchObject({
    message: expect.stringContaining('"vault" is not a host here'),
    next: expect.stringMatching(/^Only the built-in servers run during the set-up/),
  });
});
