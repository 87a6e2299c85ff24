import { expect, test } from 'vitest';
import { projectWith, runHosts } from '../../harness.test-support.ts';
import { attachServer, serverProgram } from '../index.ts';
import { prepare } from './package.ts';

const client = `import pg from 'pg';
  async function connect(name, settings) {
    const one = new pg.Client({ host: 'db', user: 'any', ...settings });
    one.once('error', ({ code }) => console.log(name, code, Math.floor(process.uptime()))).on('error', () => {});
    await one.connect();
    return one;
  }
  const holder = await connect('holder', { idle_in_transaction_session_timeout: 3_000 });
  const waiter = await connect('waiter', { options: '-c idle_session_timeout=2s' });
  await holder.query('BEGIN; SELECT pg_advisory_xact_lock(1)');
  await waiter.query('SELECT pg_advisory_xact_lock(1)');
  console.log('waiter has the lock');`;

test('idle limits end a connection and free its locks, but not while a statement waits', async () => {
  prepare();
  const db = { file: serverProgram('postgres'), prepare: attachServer };
  const { linesByHost } = await runHosts(projectWith({ 'client.mjs': client }), { db, client: 'client.mjs' });
  expect(linesByHost['client']!.toSorted()).toEqual([
    'holder 25P03 3',
    'waiter 57P05 5',
    'waiter has the lock',
  ]);
});
