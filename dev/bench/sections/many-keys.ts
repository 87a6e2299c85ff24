/** What snapshots cost real replicas as their state grows. */
import { range } from 'd3-array';
import { GroupClient } from '../../../core/host/index.ts';
import { counted } from '../../../reports/words/figures.ts';
import { HostGroup } from '../host/group.ts';
import { breathe, figure, sized } from '../section.ts';
import type { Figure, Measured, Measuring } from '../section.ts';

export const name = 'many-keys';
export const about =
  'One client loads keys of 100 bytes into three real processes, 100 at a time, and writes a quarter of them again. Then a fourth replica joins while the writes go on. Each replica is one sample.';
export const needsFolder = true;

const SIZES = [10_000, 100_000, 1_000_000];
const AT_A_TIME = 100;
const JOIN_TIMEOUT_MS = 300_000;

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
      await write(client, range(loaded, keys).values(), stop);
      await write(client, range(keys / 4).values(), stop);
      loaded = keys;
      const counts = await group.counts();
      figures.push(
        figure(`pause-${size}`, `${label}, longest pause`, 'cpuMs', counts, (one) => one.longestPauseMs),
        figure(`peak-${size}`, `${label}, peak`, 'residentMegabytes', counts, (one) => one.peakMegabytes),
      );
    }
    const loadedTerm = highestTerm(await group.counts());
    onProgress('a fourth replica joins');
    const { seconds, puts } = await joinUnderLoad(group, client, loaded, stop);
    const counts = await group.counts();
    figures.push(
      figure('join', 'join', 'wallSeconds', [seconds], Number),
      figure('pause-join', 'join, longest pause', 'cpuMs', counts, (one) => one.longestPauseMs),
    );
    const notes = [
      `the load: ${counted(loadedTerm - firstTerm, 'election')}`,
      `the join: ${counted(highestTerm(counts) - loadedTerm, 'election')}, ${counted(puts, 'put')}`,
    ];
    return { figures, notes };
  } finally {
    client.close();
    await group.stop();
  }
}

function highestTerm(counts: readonly { readonly term: number }[]): number {
  return Math.max(...counts.map(({ term }) => term));
}

async function joinUnderLoad(
  group: HostGroup,
  client: GroupClient,
  keys: number,
  stop: AbortSignal,
): Promise<{ readonly seconds: number; readonly puts: number }> {
  let puts = 0;
  let isJoining = true;
  function* keysWhileJoining(): Generator<number> {
    while (isJoining) yield puts++ % keys;
  }
  const add = [await group.startSpare()];
  const beganMs = performance.now();
  await Promise.all([
    client.changeMembers({ add }, { withinMs: JOIN_TIMEOUT_MS }).finally(() => (isJoining = false)),
    write(client, keysWhileJoining(), stop),
  ]);
  return { seconds: (performance.now() - beganMs) / 1_000, puts };
}

/** The writers share the iterator, so each key goes to one of them. */
async function write(client: GroupClient, keys: IterableIterator<number>, stop: AbortSignal): Promise<void> {
  const writer = async (): Promise<void> => {
    for (const key of keys) {
      if (stop.aborted) return;
      await client.put(`k/${key}`, String(key).padEnd(100, 'v'));
    }
  };
  await Promise.all(Array.from({ length: AT_A_TIME }, writer));
  await breathe(stop);
}
