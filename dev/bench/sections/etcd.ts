/** The processor time of three replicas for one operation, beside that of three members of etcd. */
import { execFileSync } from 'node:child_process';
import { cli } from '../../machines/served.ts';
import { etcdVersion, startEtcd } from '../host/etcd.ts';
import { cpuUsOf, kill } from '../host/rival.ts';
import type { Rival, RivalClient } from '../host/rival.ts';
import { startServedGroup } from '../host/served-group.ts';
import { breathe, figure, repeated, sized } from '../section.ts';
import type { Figure, Measured, Measuring } from '../section.ts';

export const name = 'etcd';
export const about =
  'Processor time of three servers for one operation: Stormglass and etcd in turns, both with TLS, on loopback and on the disk of the folder for temporary files. Each client has one operation at a time.';
export const needsFolder = true;

interface Work {
  readonly id: string;
  readonly clients: number;
  /** Operations in one measurement. */
  readonly count: number;
  run(client: RivalClient, own: string): Promise<unknown>;
}

const value = 'v'.repeat(100);
const many = 16;
const works: readonly Work[] = [
  ...[many, 1].flatMap((clients): Work[] => {
    const count = clients === 1 ? 300 : 2_000;
    return [
      { id: 'put', clients, count, run: (client, own) => client.put(own, value) },
      { id: 'get', clients, count, run: (client, own) => client.get(own) },
      { id: 'transfer', clients, count, run: (client, own) => client.transfer(`from-${own}`, `to-${own}`) },
      { id: 'lock', clients, count: count / 2, run: (client, own) => client.turnAlone(`lock-${own}`) },
    ];
  }),
  { id: 'shared-lock', clients: many, count: 200, run: (client) => client.turnInQueue('shared') },
];

interface Side {
  readonly rival: Rival;
  readonly clients: RivalClient[];
}

export async function measure(measuring: Measuring): Promise<Measured> {
  await breathe(measuring.stop);
  measuring.onProgress('looking for etcd');
  const version = process.platform === 'linux' ? etcdVersion() : null;
  if (version === null) return { notes: ['this needs Linux, and etcd on the PATH'] };
  execFileSync(process.execPath, [cli, 'certs', '--dir', measuring.folder]);
  const sides: Side[] = [];
  try {
    for (const start of [startServedGroup, startEtcd]) {
      sides.push({ rival: await start(measuring.folder), clients: [] });
    }
    const figures: Figure[] = [];
    for (const work of works) figures.push(...(await compare(measuring, sides, work)));
    return { figures, notes: [`etcd ${version}; values of ${value.length} bytes`] };
  } finally {
    for (const { clients } of sides) for (const client of clients) client.close();
    await Promise.all(sides.map(({ rival }) => kill(rival)));
  }
}

async function compare(measuring: Measuring, sides: readonly Side[], work: Work): Promise<Figure[]> {
  for (const { rival, clients } of sides) {
    for (const spare of clients.splice(work.clients)) spare.close();
    while (clients.length < work.clients) clients.push(await rival.connect());
  }
  const id = `${work.id}-${work.clients}`;
  const label = `${work.id} × ${work.clients}`;
  const count = sized(measuring, work.count);
  const pairs = await repeated(measuring, label, async () => ({
    ours: await cpuUsPerOperation(sides[0]!, work, count),
    theirs: await cpuUsPerOperation(sides[1]!, work, count),
  }));
  return [
    figure(`${id}-stormglass`, `${label}: Stormglass`, 'cpuUs', pairs, ({ ours }) => ours),
    figure(`${id}-etcd`, `${label}: etcd`, 'cpuUs', pairs, ({ theirs }) => theirs),
    figure(id, `${label}: ratio`, 'partOfReference', pairs, ({ ours, theirs }) => ours / theirs),
  ];
}

async function cpuUsPerOperation({ rival, clients }: Side, work: Work, count: number): Promise<number> {
  const before = cpuUsOf(rival);
  let left = count;
  await Promise.all(
    clients.map(async (client, i) => {
      while (left > 0) {
        left -= 1;
        await work.run(client, `k${i}`);
      }
    }),
  );
  return (cpuUsOf(rival) - before) / count;
}
