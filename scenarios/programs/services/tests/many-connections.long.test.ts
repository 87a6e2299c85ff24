import { expect, test } from 'vitest';
import { projectWith } from '../../../../sim/programs/harness.test-support.ts';
import { calls, postgres, scenario, services } from '../../../backends/index.ts';
import { reliableNetwork, ranOf } from './application.test-support.ts';

const client = `
  import pg from 'pg';
  const connect = async () => {
    const one = new pg.Client({ host: 'db', user: 'app' }).on('error', () => {});
    await one.connect();
    return one;
  };
  async function fill() {
    const first = await connect();
    await first.query('CREATE TABLE seats (n int); INSERT INTO seats VALUES (0)');
    // The later backends start beside an open transaction, whose lock they must respect.
    await first.query('BEGIN; UPDATE seats SET n = n + 1');
    const others = [];
    while (others.length < 99) others.push(await connect());
    const refusal = await connect().catch((error) => error.message);
    const last = others.at(-1);
    const before = (await last.query('SELECT n FROM seats')).rows[0].n;
    const update = last.query('UPDATE seats SET n = n + 10 RETURNING n');
    await new Promise((resolve) => setTimeout(resolve, 50));
    await first.query('COMMIT');
    const { rows } = await last.query('SELECT count(*)::int FROM pg_stat_activity');
    return [refusal, before, (await update).rows[0].n, rows[0].count];
  }
  let once;
  export const look = () => (once ??= fill());`;

test('PostgreSQL takes 100 connections, and a seed has the same hash after another one', async () => {
  const process = services(
    { db: postgres() },
    { from: projectWith({ 'client.mjs': client }), client: 'client.mjs' },
  );
  const world = scenario({
    name: 'full',
    clients: 1,
    durationMs: 2_000,
    network: reliableNetwork,
    process,
    workload: calls({ look: {} }),
    properties: [],
  });
  const first = await ranOf(world);
  expect(first.calls[0]!.value).toEqual(['sorry, too many clients already', 0, 11, 100]);
  expect((await ranOf(world)).hash).toBe(first.hash);
});
