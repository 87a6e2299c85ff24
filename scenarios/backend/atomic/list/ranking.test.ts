import { expect, test } from 'vitest';
import { projectWith } from '../../../../sim/guest/harness.test-support.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { type Scenario, atomicCalls, calls, postgres, scenario, services } from '../../../index.ts';
import { taskOf, type TaskOf } from '../plan/task.ts';

/** The routes with a mistake come last here and in the alphabet. */
const routes = {
  addTag: `if (await has('tags', id)) return 409;
    if ((await sql('INSERT INTO tags VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1', id)).length === 0) return 409;`,
  comment: `await sql('INSERT INTO comments VALUES ($1)', id);`,
  lockedVote: `await sql('BEGIN');
    const [{ n }] = await sql('SELECT n FROM polls WHERE id = 1 FOR UPDATE');
    await sql('UPDATE polls SET n = $1 WHERE id = 1', n + 1);
    await sql('COMMIT');`,
  signUp: `if (await has('users', id)) return 409;
    await sql('INSERT INTO users VALUES ($1)', id);`,
  visit: `const [{ n }] = await sql('SELECT n FROM pages WHERE id = 1');
    await sql('UPDATE pages SET n = $1 WHERE id = 1', n + 1);`,
};
const names = Object.keys(routes);

const files = {
  'schema.sql': `CREATE TABLE tags (name text UNIQUE); CREATE TABLE users (name text); CREATE TABLE comments (name text);
    CREATE TABLE polls (id int PRIMARY KEY, n int); CREATE TABLE pages (id int PRIMARY KEY, n int);
    INSERT INTO polls VALUES (1, 0); INSERT INTO pages VALUES (1, 0);`,
  'api.mjs': `import { createServer } from 'node:http';
    import pg from 'pg';
    const pool = new pg.Pool({ host: 'db', user: 'app' });
    const routes = {${Object.entries(routes)
      .map(([name, code]) => `async ${name}(id, sql, has) {\n${code}\n}`)
      .join()}};
    createServer(async ({ url }, response) => {
      const [, name, id] = url.split('/');
      const client = await pool.connect();
      const sql = async (text, ...values) => (await client.query(text, values)).rows;
      const has = async (table, name) => (await sql('SELECT 1 FROM ' + table + ' WHERE name = $1', name)).length > 0;
      response.writeHead((await routes[name](id, sql, has)) ?? 200).end();
      client.release();
    }).listen(80);`,
  'client.mjs': names
    .map(
      (name) =>
        `export const ${name} = async ({ id }) => (await fetch('http://api/${name}/' + id, { method: 'POST' })).text();`,
    )
    .join('\n'),
};

function site(): Scenario {
  const from = projectWith(files);
  return scenario({
    name: 'site',
    clients: 2,
    process: services(
      { db: postgres({ schema: `${from}/schema.sql` }), api: { run: './api.mjs', replicas: 2 } },
      { from, client: './client.mjs' },
    ),
    workload: calls(Object.fromEntries(names.map((name) => [name, ({ unique }) => ({ id: unique() })]))),
    properties: [atomicCalls()],
  });
}

const routeIn = (text: string) => text.split('/')[1];

test('a check without a unique index and a read without a lock come first, and get short repros', async () => {
  const world = site();
  const { subjects } = taskOf(await inMacrotask(() => world.plan(1))) as TaskOf<'subjects'>;
  const wide = subjects.slice(0, names.length);
  expect(
    wide
      .map(({ name }) => routeIn(name))
      .slice(0, 2)
      .sort(),
  ).toEqual(['signUp', 'visit']);
  expect(wide.map(({ depth }) => depth)).not.toContain('all');
  const deep = subjects.slice(names.length);
  expect(deep.map(({ name, depth }) => [routeIn(name), depth]).sort()).toEqual(
    names.map((name) => [name, 'all']),
  );

  // A repro has only the earlier calls that its trial needs, and shows the race again.
  const { runs } = await inMacrotask(() => runSeed(world, 1, { tellStory: false }));
  const found = runs!.map(({ plan, result }) => {
    const { walk } = taskOf(plan) as TaskOf<'trial'>;
    return [routeIn(result.findings[0]!.message), JSON.stringify(walk).match(/addTag|comment|lockedVote/g)];
  });
  expect(found.sort()).toEqual([
    ['signUp', null],
    ['visit', null],
  ]);
  for (const { plan, result } of runs!) {
    const again = await inMacrotask(() => runSeed(world, 1, { plan, tellStory: false }));
    expect(again).toMatchObject({ hash: result.hash, findings: result.findings });
  }
});
