/** Many servers in one group, and many groups on the same servers. */
import { timings } from '../../core/errors.ts';
import { raftSafety } from '../../properties/built-in.ts';
import { crashes, majorityRestarts, minorityRestarts, outages } from '../../sim/faults/nemesis/crashes.ts';
import { readErrors, writeErrors } from '../../sim/faults/nemesis/disk-io.ts';
import { damage, fsyncErrors, fullDisks } from '../../sim/faults/nemesis/disk-trouble.ts';
import { fsyncStalls } from '../../sim/faults/nemesis/disks.ts';
import { duplicatingLinks, lossyLinks, reorderingLinks } from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../sim/faults/nemesis/pauses.ts';
import { idleGroupsRest } from '../../properties/raft/idle-groups-rest.ts';
import { leaderStays } from '../../properties/raft/leader-stays.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { harmlessFaults } from '../engine/author/harmless-faults.ts';
import { acrossGroups, mix } from '../engine/author/workload.ts';
import { busyGroups } from '../replica/busy-groups.ts';
import { replicaGroups } from '../replica/replica-groups-system.ts';
import { crashesAtRenames } from './crashes-at-renames.ts';
import { replicated, safety, safetyAndProgress } from './standards.ts';

/**
 * Most groups sleep when their leader's host crashes, starts again, or is cut off, and must serve the next
 * client all the same.
 * @param count of groups
 */
export function manyGroups(count: number, name = 'many-groups'): Scenario {
  return replicated({
    name,
    summary: `${count} Raft groups share five hosts that crash and are cut off. A few groups are busy, and the others sleep (send no heartbeats).`,
    nodes: 5,
    clients: [2, 3],
    durationMs: 14_000,
    process: replicaGroups({ count, voters: 3, sleeps: true }),
    workload: busyGroups(mix({ put: 4, get: 5, cas: 1 }, { keys: [1, 3], thinkMs: [20, 100] }), 3),
    faults: [
      outages({ perMs: 14_000, lastMs: [3_000, 6_000], atMs: [2_000, 6_000] }),
      crashes({ everyMs: [2_000, 5_000], downMs: [20, 1_500], leader: 0.5, power: 0.5 }),
      partitions({ everyMs: [4_000, 8_000], lastMs: [500, 2_500] }),
    ],
    coverageGoals: ['groups-led-apart', 're-elected', 'healed', 'journal-restored'],
  });
}

export const many: readonly Scenario[] = [
  /**
   * With so many voters, several campaign at nearly the same time, and a quorum of 26 needs most answers of a
   * round.
   */
  replicated({
    name: 'fifty-one-nodes',
    summary:
      'The largest supported cluster, with 51 servers, goes through crashes, partitions and 2 % message loss.',
    nodes: 51,
    clients: [2, 3],
    durationMs: 4_000,
    workload: mix({ put: 4, get: 4, cas: 1 }, { thinkMs: [50, 200] }),
    network: { lossPpm: 20_000 },
    faults: [
      crashes({ everyMs: [500, 1_500], downMs: [100, 1_000], leader: 0.6, power: 0.5 }),
      partitions({ everyMs: [1_000, 2_500], lastMs: [300, 1_000], kinds: { split: 2, isolatedLeader: 1 } }),
      minorityRestarts({ everyMs: [1_500, 3_000] }),
    ],
    coverageGoals: ['leader-elected', 're-elected', 'healed'],
  }),
  manyGroups(40),
  /**
   * The journal is small and the disks are slow, so faults meet frames, checkpoints and replays that are
   * under way.
   */
  replicated({
    name: 'shared-journal',
    summary:
      'The Raft groups of each host write to one journal, so that they share fsyncs. The disks lose power, stall, fail, fill up and corrupt data.',
    nodes: 3,
    clients: [4, 6],
    durationMs: 10_000,
    process: replicaGroups(
      { count: 6, voters: 3, sleeps: true, journalBytes: 4_096 },
      { snapshotEvery: [20, 200] },
    ),
    workload: acrossGroups(mix({ put: 7, get: 2, cas: 1 }, { keys: [1, 3], thinkMs: [5, 60] })),
    fsync: { minUs: 500, maxUs: 6_000, tailPpm: 50_000, tailMaxUs: 30_000 },
    faults: [
      crashes({ everyMs: [400, 2_000], downMs: [5, 300], power: 0.6, aimedAtFsync: 0.4 }),
      majorityRestarts({ everyMs: [3_000, 6_000], downMs: [5, 200] }),
      damage({ everyMs: [1_500, 4_000], downMs: [5, 200] }),
      fsyncErrors({ everyMs: [2_000, 5_000], lastMs: [20, 400] }),
      fullDisks({ everyMs: [2_000, 5_000], lastMs: [50, 400] }),
      fsyncStalls({ everyMs: [4_000, 8_000], lastMs: [200, 1_000] }),
      readErrors({ everyMs: [3_000, 7_000], lastMs: [20, 300] }),
      writeErrors({ everyMs: [3_000, 7_000], lastMs: [20, 300] }),
      crashesAtRenames,
    ],
    coverageGoals: [
      'fsync-shared',
      'journal-restored',
      'journal-damaged',
      'journal-failed',
      'repaired',
      'crashed-in-fsync',
    ],
  }),
  /** Requests are rare, so the groups are often about to fall asleep, and must mend themselves unasked. */
  replicated({
    name: 'groups-left-alone',
    summary:
      'Raft groups with few requests go to sleep (stop their heartbeats) and wake up again, while hosts, links and disks fail.',
    nodes: [3, 5],
    clients: 2,
    durationMs: 12_000,
    process: replicaGroups(
      { count: 6, voters: 5, sleeps: true, showsTraffic: true },
      { snapshotEvery: [2, 8], keptBehind: [0, 2], leaseReads: 'drawn' },
    ),
    workload: busyGroups(
      mix(
        { put: 3, get: 3 },
        { keys: 1, thinkMs: [500, 2_000], mode: 'closed', transferEveryMs: [2_000, 6_000] },
      ),
      2,
    ),
    faults: [
      outages({ perMs: 12_000, lastMs: [1_000, 6_000], atMs: [6_000, 11_000] }),
      crashes({ everyMs: [1_500, 4_000], downMs: [20, 2_500], power: 0.5 }),
      partitions({
        everyMs: [2_000, 5_000],
        lastMs: [100, 3_000],
        kinds: { split: 1, isolated: 1, oneWay: 2 },
      }),
      pauses({ everyMs: [3_000, 8_000], lastMs: [100, 2_000] }),
      damage({ everyMs: [4_000, 10_000], downMs: [5, 200] }),
      lossyLinks({ everyMs: [2_000, 5_000] }),
      duplicatingLinks({ everyMs: [2_000, 5_000] }),
      reorderingLinks({ everyMs: [2_000, 5_000] }),
    ],
    properties: [...safetyAndProgress, idleGroupsRest],
    coverageGoals: ['groups-led-apart', 're-elected', 'healed'],
  }),
  /**
   * Groups ask for sleep a second after their election, and just then the healing cuts off a host. A round
   * trip may take longer than a heartbeat, so some followers have agreed by then, and others have not.
   */
  scenario({
    name: 'falling-asleep',
    summary:
      'The links are slow, and a host is cut off just as idle Raft groups agree to sleep (to stop their heartbeats).',
    nodes: 3,
    clients: 0,
    durationMs: 1_400,
    progressBoundMs: 5_000,
    healMs: { quorum: 5_500, all: 5_500 },
    // With other timings, the healing would miss that moment.
    process: replicaGroups(
      { count: 12, voters: 3, sleeps: true, showsTraffic: true },
      {},
      { options: { timings } },
    ),
    network: { delay: { minUs: 10_000, maxUs: 45_000, tailPpm: 0, tailMaxUs: 0 } },
    faults: [],
    extraFaults: harmlessFaults,
    properties: [...raftSafety, idleGroupsRest],
    coverageGoals: ['groups-led-apart', 'healed'],
  }),
  /** Each fault has ended long before the next one, so every leader always reaches one of its followers. */
  scenario({
    name: 'one-link-down-asleep',
    summary:
      'The link between two of three hosts fails while their Raft groups sleep (send no heartbeats). No leader may be deposed.',
    nodes: 3,
    clients: 1,
    durationMs: 12_000,
    // With fewer heartbeats in an election timeout, the usual loss of messages could depose a leader.
    process: replicaGroups({ count: 4, voters: 3, sleeps: true }, {}, { options: { timings } }),
    workload: acrossGroups(mix({ put: 1, get: 1 }, { keys: 1, thinkMs: [500, 2_000], mode: 'closed' })),
    faults: [partitions({ everyMs: [3_000, 4_000], lastMs: [400, 1_500], kinds: { bridge: 1 } })],
    extraFaults: harmlessFaults,
    properties: [...safety, leaderStays],
    coverageGoals: ['groups-led-apart'],
  }),
];
