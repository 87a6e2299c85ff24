import { expect, test } from 'vitest';
import type { Host } from '../../../../sim/programs/harness.test-support.ts';
import { projectWith, runHosts } from '../../../../sim/programs/harness.test-support.ts';
import { attachServer, serverProgram } from '../../../../sim/programs/servers/index.ts';
import { database } from '../../../../sim/programs/servers/postgres/testing/database.test-support.ts';
import type { RowEdit } from '../../../../sim/store.ts';
import { editRow } from './edit-row.ts';

const client = `import pg from 'pg';
  const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  const db = new pg.Client({ host: 'db', user: 'postgres' });
  await db.connect();
  await db.query('CREATE TABLE users (id uuid DEFAULT gen_random_uuid(), n int)');
  await db.query('CREATE TABLE roles (id serial, name text UNIQUE)');
  await db.end();
  await Promise.all([process.edit('db', { place: 'users', set: { n: 1 } }), process.edit('docs', { place: 'a.b', set: {} })]);
  await process.edit('db', { place: 'users', where: { n: 2 }, set: { n: 3 } });
  const role = { $row: { place: 'roles', isShared: true, where: { name: 'a' }, set: { name: 'a' } }, key: 'id' };
  await Promise.all([0, 1].map(() => process.edit('db', { place: 'users', set: { n: role } })));
  await sleep(20_000);
  await process.edit('docs', { place: 'a.b', set: {} });`;

async function run(): Promise<{ hash: string; results: unknown[] }> {
  const results: unknown[] = [];
  const prepare: Host['prepare'] = (guest) => {
    const edit = async (host: string, given: RowEdit) =>
      results.push(await editRow(guest, host, given).catch((error: Error) => error.message));
    Object.assign(guest.globals['process'] as object, { edit });
  };
  const docs = { file: serverProgram('mongodb'), prepare: attachServer };
  const hosts = { docs, db: database(), client: { file: 'client.mjs', prepare } };
  const { hash } = await runHosts(projectWith({ 'client.mjs': client }), hosts, {
    durationMs: 30_000,
    drive(world) {
      while (results.length < 5 && world.step());
      world.cutPower(0);
      while (results.length < 6 && world.step());
      world.stop();
    },
  });
  return { hash, results };
}

test('a client edits rows in its own event, with the same result in each run', async () => {
  const first = await run();
  expect(first.results).toEqual([
    { id: expect.any(String), n: 1 },
    { _id: expect.any(String) },
    'users of db was not changed: no row matches',
    // Both have the same shared row.
    { id: expect.any(String), n: 1 },
    { id: expect.any(String), n: 1 },
    'a.b of docs was not changed: its server is down',
  ]);
  expect(await run()).toEqual(first);
});
