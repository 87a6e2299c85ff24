/** Servers that fall behind: they miss entries, stand still, drift or restart. */
import { driftingClocks, jumpingWallClocks } from '../../sim/faults/nemesis/clocks.ts';
import { crashes, majorityRestarts, minorityRestarts } from '../../sim/faults/nemesis/crashes.ts';
import { fsyncStalls } from '../../sim/faults/nemesis/disks.ts';
import { duplicatingLinks, reorderingLinks } from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../sim/faults/nemesis/pauses.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { mix } from '../engine/author/workload.ts';
import { replica } from '../replica/replica-system.ts';
import { replicated } from './standards.ts';

export const stragglers: readonly Scenario[] = [
  /**
   * The snapshot must bring all that the machine knew, remembered replies included, because the follower soon
   * leads.
   */
  replicated({
    name: 'follower-behind-snapshot',
    summary:
      'Followers miss entries that the leader has compacted, install its snapshot, and may become the leader soon after.',
    clients: [2, 5],
    durationMs: 14_000,
    process: replica({ batchEntries: [8, 64], snapshotEvery: [10, 60], keptBehind: [0, 5] }),
    workload: mix({ put: 6, get: 2, cas: 1 }, { thinkMs: [20, 100], burst: [8, 60] }),
    network: { lossPpm: 60_000, reorderMaxUs: 200_000 },
    faults: [
      crashes({ everyMs: [700, 2_500], downMs: [300, 2_500], leader: 0.4, power: 0.5 }),
      partitions({
        everyMs: [1_000, 3_000],
        lastMs: [500, 2_000],
        kinds: { isolated: 2, isolatedLeader: 1 },
      }),
      duplicatingLinks({ everyMs: [1_500, 4_000] }),
      reorderingLinks({ everyMs: [1_500, 4_000] }),
    ],
    coverageGoals: ['snapshot-installed', 'restarted-from-snapshot', 'reply-remembered', 're-elected'],
  }),
  /**
   * Index and term of the last entry are then those of the snapshot: in votes, in consistency checks, and
   * after a restart. A follower that misses anything needs a snapshot.
   */
  replicated({
    name: 'empty-logs',
    summary:
      'Servers take a snapshot after every entry or two. Their logs are usually empty, so elections and appends must use the index and term of the snapshot.',
    clients: [1, 3],
    durationMs: 10_000,
    process: replica({ snapshotEvery: [1, 2], keptBehind: 0 }),
    workload: mix({ put: 4, get: 3, cas: 1 }, { thinkMs: [50, 300], mode: 'closed' }),
    faults: [
      crashes({ everyMs: [700, 2_500], downMs: [50, 600], power: 0.5, leader: 0.5 }),
      partitions({
        everyMs: [2_000, 5_000],
        lastMs: [200, 1_000],
        kinds: { isolatedLeader: 1, isolated: 1 },
      }),
    ],
    coverageGoals: ['re-elected', 'snapshot-installed', 'restarted-from-snapshot'],
  }),
  replicated({
    name: 'long-pause',
    summary:
      'Servers, often the leader, freeze for longer than an election takes, and resume with an outdated view of the cluster.',
    durationMs: 12_000,
    workload: mix({ put: 3, get: 5, cas: 1 }),
    faults: [pauses({ everyMs: [400, 2_000], lastMs: [200, 2_500], leader: 0.5 })],
    coverageGoals: ['leader-paused', 'two-leaders', 'leader-deposed-uncommitted', 're-elected'],
  }),
  /** No decision may depend on wall clocks. */
  replicated({
    name: 'drifting-clocks',
    summary: 'Clocks drift by up to 1 % and wall clocks jump by up to an hour, during network partitions.',
    durationMs: 12_000,
    workload: mix({ put: 3, get: 5, cas: 1 }),
    faults: [
      driftingClocks(),
      jumpingWallClocks(),
      partitions({ everyMs: [1_000, 3_000], lastMs: [300, 1_500], kinds: { isolatedLeader: 1, split: 1 } }),
    ],
    coverageGoals: ['re-elected', 'two-leaders', 'leader-deposed-uncommitted'],
  }),
  replicated({
    name: 'minority-restarts',
    summary: 'Fewer than half of the servers restart together, again and again, while fsyncs stall.',
    nodes: [3, 7],
    durationMs: 12_000,
    workload: mix({ put: 3, get: 4, delete: 1, cas: 1 }),
    faults: [minorityRestarts(), fsyncStalls({ everyMs: [1_500, 5_000], lastMs: [200, 1_500] })],
    coverageGoals: ['re-elected', 'fsync-outlasted-election', 'snapshot-installed'],
  }),
  /** Acknowledged entries must be on a quorum of disks. */
  replicated({
    name: 'majority-restarts',
    summary: 'Half of the servers or more, sometimes all, lose power together.',
    nodes: [3, 7],
    durationMs: 12_000,
    workload: mix({ put: 4, get: 4, cas: 1 }),
    faults: [
      majorityRestarts({ everyMs: [800, 3_000], downMs: [50, 800] }),
      partitions({ everyMs: [1_500, 4_000], lastMs: [200, 1_000], kinds: { isolatedLeader: 1, split: 1 } }),
    ],
    coverageGoals: ['re-elected', 'restarted-from-snapshot', 'torn-tail-cut', 'operation-unknown'],
  }),
];
