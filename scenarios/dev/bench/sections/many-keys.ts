/** What snapshots cost real replicas as their state grows. */
import { GroupClient } from '../../../../core/host/index.ts';
import { HostGroup } from '../host/group.ts';
import { breathe, figure, sized } from '../section.ts';
import type { Figure, Measured, Measuring } from '../section.ts';

export const name = 'many-keys';
export const about =
  'One client loads keys of 100 bytes into three real processes, 100 at a time, and writes a quarter of them again. Each replica is one sample.';
export const needsFolder = true;

const SIZES = [10_000, 100_000, 1_000_000];
const AT_A_TIME = 100;

export async function measure(measuring: Measuring): Promise<Measured> {
  const { folder, stop, onProgress } = measuring;
  await breathe(stop);
  const group = await HostGroup.start(folder, { watchesPauses: true });
  const client = new GroupClient({ peers: group.peers, giveUpUs: 60_000_000 });
  const figures: Figure[] = [];
  try {
    await client.setLimits({ keys: SIZES.at(-1)! });
    const firstTerm = highestTerm(await group.counts());
    let loaded = 0;
    for (const size of SIZES) {
      const [keys, label] = [sized(measuring, size), `${size.toLocaleString('en')} keys`];
      onProgress(label);
      await write(client, loaded, keys, stop);
      await write(client, 0, keys / 4, stop);
      loaded = keys;
      const counts = await group.counts();
      figures.push(
        figure(`pause-${size}`, `${label}, longest pause`, 'cpuMs', counts, (one) => one.longestPauseMs),
        figure(`peak-${size}`, `${label}, peak`, 'residentMegabytes', counts, (one) => one.peakMegabytes),
      );
    }
    return { figures, notes: [`${highestTerm(await group.counts()) - firstTerm} elections`] };
  } finally {
    client.close();
    await group.stop();
  }
}

function highestTerm(counts: readonly { readonly term: number }[]): number {
  return Math.max(...counts.map(({ term }) => term));
}

async function write(client: GroupClient, from: number, to: number, stop: AbortSignal): Promise<void> {
  let next = from;
  const writer = async (): Promise<void> => {
    for (let i = next++; i < to && !stop.aborted; i = next++)
      await client.put(`k/${i}`, String(i).padEnd(100, 'v'));
  };
  await Promise.all(Array.from({ length: AT_A_TIME }, writer));
  await breathe(stop);
}
