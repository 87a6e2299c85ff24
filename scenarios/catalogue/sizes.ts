/** One server, seven servers, and several groups on the same servers. */
import { crashes, minorityRestarts, outages } from '../../sim/faults/nemesis/crashes.ts';
import { fsyncErrors } from '../../sim/faults/nemesis/disk-trouble.ts';
import { fsyncStalls } from '../../sim/faults/nemesis/disks.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../sim/faults/nemesis/pauses.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { acrossGroups, mix } from '../engine/author/workload.ts';
import { replicaGroups } from '../replica/replica-groups-system.ts';
import { replica } from '../replica/replica-system.ts';
import { crashesAtRenames } from './crashes-at-renames.ts';
import { replicated } from './standards.ts';

export const sizes: readonly Scenario[] = [
  /**
   * No other server can replace what it forgets: its own disk is the quorum, its own vote elects it, and it
   * confirms its own reads.
   */
  replicated({
    name: 'one-node',
    summary:
      'A single server takes snapshots, restarts and loses power during fsyncs, on a disk that fails and stalls.',
    nodes: 1,
    durationMs: 12_000,
    process: replica({ snapshotEvery: [10, 200] }),
    workload: mix({ put: 5, get: 4, cas: 2, delete: 1 }, { thinkMs: [5, 60] }),
    faults: [
      crashes({ everyMs: [300, 1_500], downMs: [5, 300], power: 0.6, aimedAtFsync: 0.4 }),
      fsyncErrors({ everyMs: [2_000, 5_000], lastMs: [20, 300] }),
      fsyncStalls({ everyMs: [2_000, 5_000], lastMs: [200, 1_000], leader: 0, inVote: 0 }),
      pauses(),
      crashesAtRenames,
    ],
    coverageGoals: [
      'crashed-in-fsync',
      'torn-tail-cut',
      'restarted-from-snapshot',
      'reply-remembered',
      'read-at-leader',
    ],
  }),
  /** Two quorums of four can share a single server, and partitions have more shapes than in small groups. */
  replicated({
    name: 'seven-nodes',
    summary:
      'Seven servers, of which four are a majority, go through many kinds of partition, and several crash at once.',
    nodes: 7,
    clients: [2, 5],
    durationMs: 12_000,
    workload: mix({ put: 5, get: 4, cas: 2, delete: 1 }, { thinkMs: [20, 150] }),
    faults: [
      partitions({
        everyMs: [800, 3_000],
        lastMs: [300, 1_500],
        kinds: {
          split: 3,
          isolated: 1,
          isolatedLeader: 2,
          isolatedAtElection: 1,
          oneWay: 1,
          bridge: 1,
          ring: 1,
        },
      }),
      crashes({ everyMs: [800, 3_000], downMs: [50, 1_000], power: 0.5, leader: 0.4 }),
      minorityRestarts({ everyMs: [2_000, 5_000] }),
      fsyncStalls({ everyMs: [3_000, 6_000], lastMs: [200, 1_500] }),
    ],
    coverageGoals: [
      're-elected',
      'vote-split',
      'two-leaders',
      'log-truncated',
      'stepped-down-without-quorum',
    ],
  }),
  /**
   * A host takes down a member of each of its groups. The groups must not mix anything up: each elects,
   * serves and is checked by itself.
   */
  replicated({
    name: 'three-groups',
    summary:
      'Three Raft groups of three voters each share five hosts, and one host at a time is down for a long period.',
    nodes: 5,
    durationMs: 24_000,
    process: replicaGroups({ count: 3, voters: 3 }),
    workload: acrossGroups(mix({ put: 4, get: 4, delete: 1, cas: 1 }, { keys: [1, 6], thinkMs: [5, 60] })),
    faults: [
      outages({ perMs: 12_000, lastMs: [5_000, 8_000], atMs: [500, 3_000] }),
      crashes({ everyMs: [1_500, 5_000], downMs: [200, 1_500], leader: 0.5, power: 0.5 }),
      partitions({ everyMs: [6_000, 12_000], lastMs: [500, 2_000] }),
    ],
    coverageGoals: [
      'groups-led-apart',
      'crash-deposed-two',
      're-elected',
      'snapshot-installed',
      'leader-deposed-uncommitted',
    ],
  }),
];
