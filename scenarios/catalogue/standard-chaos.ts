import type { Nemesis } from '../../sim/faults/faults.ts';
import { aimedKind, crash, crashKind, outages, powerCutInFsync } from '../../sim/faults/nemesis/crashes.ts';
import { isolatedKind, partitionKind } from '../../sim/faults/nemesis/partitions.ts';
import { storm } from '../../sim/faults/nemesis/storm.ts';
import { inFsync } from '../../sim/faults/targets.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { replica } from '../replica/replica-system.ts';
import { mix } from '../engine/author/workload.ts';
import { safety } from './standards.ts';

/** Numbers that other worlds draw from a range. */
export const steadyReplica = {
  batchEntries: 64,
  windowAppends: 16,
  snapshotEvery: 1_000,
  keptBehind: 200,
  pendingProposals: 128,
  uncompactedEntries: 10_000,
  batchBytes: 262_144,
  windowBytes: 1_048_576,
  uncommittedBytes: 16_777_216,
  chunkBytes: 65_536,
};

/** The network and disks of the standard chaos. */
export const steadyWorld = {
  network: {
    delay: { minUs: 300, maxUs: 1_000, tailPpm: 20_000, tailMaxUs: 20_000 },
    lossPpm: 10_000,
    duplicationPpm: 10_000,
    reorderPpm: 0,
    reorderMaxUs: 0,
  },
  fsync: { minUs: 100, maxUs: 1_000, tailPpm: 0, tailMaxUs: 0 },
};

export const serverFaults: readonly Nemesis[] = [
  storm({
    everyMs: [1_000, 3_000],
    lastMs: [300, 1_500],
    kinds: [
      crashKind(crash, 30),
      aimedKind(powerCutInFsync, 10, [inFsync]),
      partitionKind(30),
      isolatedKind(30),
    ],
  }),
  outages({ perMs: 100_000, lastMs: [25_000, 35_000], atMs: [2_000, 20_000] }),
];

/**
 * The built-in scenario `standard-chaos`, with another duration.
 *
 * A fault starts every 1–3 s and lasts 0.3–1.5 s: 40 % crashes (a quarter of them power cuts during an
 * fsync), 30 % splits, 30 % isolated servers. In each 100 s one server is down for 25–35 s. Nothing is healed
 * at the end.
 *
 * @param durationMs length of a run, in ms of virtual time: 300,000 in the benchmark
 */
export function standardChaosLasting(durationMs: number): Scenario {
  return scenario({
    name: 'standard-chaos',
    summary:
      'A scenario that the benchmarks use: steady reads and writes, under crashes, partitions and a long outage of one server.',
    nodes: 5,
    clients: 4,
    durationMs,
    process: replica({ ...steadyReplica, readsAt: 'log' }),
    // 50 operations a second from 4 clients: a turn of 4/50 s, of which an operation takes about 6.5 ms.
    workload: mix({ put: 1, get: 1 }, { keys: 32, thinkUs: 73_500, mode: 'closed' }),
    ...steadyWorld,
    faults: serverFaults,
    properties: safety,
    coverageGoals: ['re-elected', 'leader-deposed-uncommitted', 'crashed-in-fsync', 'reply-remembered'],
  });
}

/** A shorter run of the benchmark's world. */
export default standardChaosLasting(30_000);
