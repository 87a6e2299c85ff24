/**
 * Commits per second of three replicas: Raft alone, whole replicas in memory, and real processes, whose
 * writes are limited by fsyncs.
 */
import { diskAlone } from '../host/disk-alone.ts';
import { HostGroup } from '../host/group.ts';
import { underLoad } from '../host/under-load.ts';
import { MemoryGroup } from '../memory-group.ts';
import { runRaftAlone } from '../raft-alone.ts';
import { figuresOf, ratePerSecond, sized, usualSettings } from '../section.ts';
import type { Figure, Measure, Measured, Measuring } from '../section.ts';

export const name = 'replication';
export const about =
  'Commits, three replicas: Raft alone; whole replicas in memory; three processes on loopback and on the disk of the folder ' +
  'for temporary files. Each client has one write of 100 bytes at a time.';
export const needsFolder = true;

const BATCH = 64;
const WARM_UP = 2_048;
const KEYS = 64;
const VALUE_BYTES = 100;

/** Puts of 100 bytes per second through a session. @param batch number of simultaneous requests */
function runPuts(puts: number, batch: number): number {
  const group = new MemoryGroup();
  const value = 'v'.repeat(VALUE_BYTES);
  const ask = Array.from({ length: batch }, (_, i) => ({ f: 'put', key: `k${i % KEYS}`, value }) as const);
  return ratePerSecond(puts, batch, WARM_UP / batch, () => void group.ask(ask));
}

function inMemory(measuring: Measuring): Measure[] {
  const raft = sized(measuring, 100_000);
  const raftBatches = BATCH * sized(measuring, 4_000);
  const puts = sized(measuring, 20_000);
  const putBatches = BATCH * sized(measuring, 600);
  const unit = 'committedPerSecond';
  return [
    ['raft-one-by-one', 'Raft alone, one by one', unit, () => runRaftAlone(raft, 1)],
    ['raft-batches-of-64', 'Raft alone, 64 a batch', unit, () => runRaftAlone(raftBatches, BATCH)],
    ['memory-one-by-one', 'in memory, one by one', unit, () => runPuts(puts, 1)],
    ['memory-batches-of-64', 'in memory, 64 a batch', unit, () => runPuts(putBatches, BATCH)],
  ];
}

async function onDisk(measuring: Measuring): Promise<Figure[]> {
  const group = await HostGroup.start(measuring.folder);
  const figures: Figure[] = [];
  try {
    for (const clients of [1, BATCH]) {
      const label = `real disk, ${clients === 1 ? '1 client' : `${clients} clients`}`;
      const measured = { id: `disk-clients-${clients}`, label, system: group };
      figures.push(...(await underLoad(measuring, measured, { ...usualSettings.load, clients })));
    }
    return figures;
  } finally {
    await group.stop();
  }
}

/** @throws OperationError if the group acknowledges no write */
export async function measure(measuring: Measuring): Promise<Measured> {
  return {
    figures: [
      ...(await figuresOf(measuring, [...inMemory(measuring), diskAlone(measuring)])),
      ...(await onDisk(measuring)),
    ],
  };
}
