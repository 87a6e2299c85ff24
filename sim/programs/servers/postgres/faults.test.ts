import { expect, test } from 'vitest';
import type { Host, PlannedFault } from '../../harness.test-support.ts';
import { projectWith, runHosts } from '../../harness.test-support.ts';
import { crash, powerCut } from '../../../faults/nemesis/crashes.ts';
import { fsyncStall } from '../../../faults/nemesis/disks.ts';
import { database } from './testing/database.test-support.ts';
import { answers, faultsText, holders } from './testing/faults.test-support.ts';

const env = { PGHOST: 'db', PGUSER: 'postgres' };
const program = (...argv: string[]): Host => ({ file: 'program.mjs', argv, env });

async function linesUnder(
  fault: Pick<PlannedFault, 'fault' | 'hosts' | 'forMs'>,
  hosts: { readonly [name: string]: Host },
): Promise<readonly string[] | undefined> {
  const folder = projectWith({ 'program.mjs': faultsText });
  const run = await runHosts(folder, { db: database(), ...hosts }, { faults: [{ atMs: 1_000, ...fault }] });
  return run.linesByHost['client'];
}

const holderIsGone = { fault: powerCut, hosts: ['holder'], forMs: 19_000 };

test.each(holders)('probes free the lock of a dead holder: %s', async (_how, args, seconds) => {
  const hosts = { holder: program('holder', ...args), client: program('waiter') };
  expect(await linesUnder(holderIsGone, hosts)).toEqual([String(seconds)]);
});

test('probes free it by the settings of the server', async () => {
  const db = database('', { tcp_keepalives_idle: '2', tcp_keepalives_interval: '1' });
  const hosts = { db, holder: program('holder', '', ''), client: program('waiter') };
  expect(await linesUnder(holderIsGone, hosts)).toEqual(['11']);
});

test('a crash loses what a real server loses, and clients are refused while it recovers', async () => {
  const fault = { fault: crash, hosts: ['db'], forMs: 100 };
  expect(await linesUnder(fault, { client: program('crash') })).toEqual([answers.crash]);
});

test('a commit keeps its locks, and is unseen, until the disk has synced', async () => {
  const fault = { fault: fsyncStall, hosts: ['db'], forMs: 1_000 };
  expect(await linesUnder(fault, { client: program('slowCommit') })).toEqual([answers.slowCommit]);
});
