/** The ledger of docs/core/machine.md on three real processes, through kills, a backup and a restore. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { GroupClient, type StateMachine } from '../../core/host/index.ts';
import { freePorts } from '../../core/host/real-group.test-support.ts';
import { Started } from '../../scenarios/cli/group/started.test-support.ts';
import { projectOf } from './manual.test-support.ts';

const KILLS = 20;
const project = projectOf(['core/machine']);
const file = join(project.folder, 'stormglass/ledger.mts');
const accounts = ['ada', 'bob', 'cy', 'dee'];

test('the ledger loses nothing, and does nothing twice', async () => {
  const ledger: StateMachine = (await import(pathToFileURL(file).href)).default;
  const [spare, ...peers] = (await freePorts(4)).map((port) => `127.0.0.1:${port}`);
  const serve = (folder: string, place: string) =>
    new Started(['serve', '--machine', file, '--dir', join(project.folder, folder), ...place.split(' ')]);
  const start = (id: number) => serve(`data/${id}`, `--id ${id} --peers ${peers.join(',')}`);
  const bankAt = (options: { peers: string[]; cluster?: string }) => {
    const client = new GroupClient({ ...options, giveUpUs: 120_000_000 });
    onTestFinished(() => client.close());
    return client.machine(ledger);
  };
  const replicas = peers.map((_, id) => start(id));
  const bank = bankAt({ peers });
  const expected = accounts.map(() => 0);
  let isOver = false;
  const loads = accounts.map(async (from, own) => {
    const next = (own + 1) % accounts.length;
    while (!isOver) {
      await bank['deposit']!({ to: from, amount: 3 });
      await bank['transfer']!({ from, to: accounts[next], amount: own % 3 });
      expected[own]! += 3 - (own % 3);
      expected[next]! += own % 3;
    }
  });

  for (let kill = 0; kill < KILLS; kill += 1) {
    const id = kill % peers.length;
    await replicas[id]!.says(/leads/);
    await sleep(200);
    replicas[id]!.child.kill('SIGKILL');
    await replicas[id]!.ended;
    replicas[id] = start(id);
  }
  isOver = true;
  await Promise.all(loads);
  const balancesIn = (one: typeof bank) => Promise.all(accounts.map((account) => one['balance']!(account)));
  expect(Math.min(...expected)).toBeGreaterThan(KILLS);
  expect(await balancesIn(bank)).toEqual(expected);

  expect((await project.run(`backup --peers ${peers.join(',')} --to ledger.backup`)).code).toBe(0);
  const place = `--cluster second --listen ${spare}`;
  expect((await project.run(`restore --from ledger.backup --dir restored ${place}`)).code).toBe(0);
  await serve('restored', place).says(/leads/);
  expect(await balancesIn(bankAt({ peers: [spare!], cluster: 'second' }))).toEqual(expected);
});
