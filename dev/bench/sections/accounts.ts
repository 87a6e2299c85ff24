/** What a command of a user's machine costs with a thousand keys, and with a million. */
import { execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { groupStatus } from '../../../core/host/index.ts';
import { cli, tlsFilesOf } from '../../machines/served.ts';
import bank from '../host/bank.ts';
import { cpuUsOf, kill } from '../host/rival.ts';
import { startServedGroup } from '../host/served-group.ts';
import { breathe, figure, repeated, sized } from '../section.ts';
import type { Figure, Measured, Measuring } from '../section.ts';

export const name = 'accounts';
export const about =
  'Processor time of three servers for a transfer between two random accounts of a state machine, with 16 clients and TLS on loopback.';
export const needsFolder = true;

const clients = 16;
const opensAtOnce = 1_000;

export async function measure(measuring: Measuring): Promise<Measured> {
  await breathe(measuring.stop);
  if (process.platform !== 'linux') return { notes: ['this needs Linux'] };
  execFileSync(process.execPath, [cli, 'certs', '--dir', measuring.folder]);
  const group = await startServedGroup(measuring.folder);
  const operator = group.groupClient('operator-admin');
  const all = await Promise.all(Array.from({ length: clients }, () => group.connect()));
  const term = async (): Promise<number> => {
    const { replicas } = await groupStatus({
      peers: group.peers,
      tls: tlsFilesOf(measuring.folder, 'client-app'),
    });
    return Math.max(...replicas.map((replica) => replica.term ?? 0));
  };
  const transfers = sized(measuring, 50_000);
  const cpuUsPerTransfer = async (accounts: number): Promise<number> => {
    const before = cpuUsOf(group);
    const any = (): string => `a${randomInt(accounts)}`;
    await Promise.all(
      all.map(async (client) => {
        for (let done = 0; done < transfers; done += clients) await client.transfer(any(), any());
      }),
    );
    return (cpuUsOf(group) - before) / transfers;
  };
  try {
    await operator.setLimits({ keys: 1_000_000 });
    const firstTerm = await term();
    const figures: Figure[] = [];
    let opened = 0;
    for (const [id, accounts] of Object.entries({ few: 1_000, many: sized(measuring, 1_000_000) })) {
      for (; opened < accounts; opened += opensAtOnce)
        await operator.machine(bank).open({ first: opened, count: opensAtOnce });
      const label = `${opened} accounts`;
      const costs = await repeated(measuring, label, () => cpuUsPerTransfer(opened));
      figures.push(figure(id, label, 'cpuUs', costs, (cpuUs) => cpuUs));
    }
    return { figures, notes: [`${(await term()) - firstTerm} elections after the first`] };
  } finally {
    for (const client of [operator, ...all]) client.close();
    await kill(group);
  }
}
