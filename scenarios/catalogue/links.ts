/** Links that fail, lose, delay and repeat. */
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import {
  duplicatingLinks,
  flappingLinks,
  lossyLinks,
  reorderingLinks,
  slowLinks,
} from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { mix } from '../engine/author/workload.ts';
import { replica } from '../replica/replica-system.ts';
import { replicated } from './standards.ts';

export const links: readonly Scenario[] = [
  /**
   * Pre-vote and check-quorum must keep such a server from deposing a working leader, or from blocking the
   * others.
   */
  replicated({
    name: 'one-way-partition',
    summary: 'A server, often the leader, can only send messages or only receive them.',
    durationMs: 12_000,
    workload: mix({ put: 3, get: 5, cas: 1 }),
    faults: [partitions({ everyMs: [500, 2_000], lastMs: [300, 2_500], kinds: { oneWay: 1 } })],
    coverageGoals: [
      're-elected',
      'stepped-down-without-quorum',
      'leader-deposed-uncommitted',
      'operation-unknown',
    ],
  }),
  /** In a ring, every server sees a majority, but each sees another one. */
  replicated({
    name: 'bridge',
    summary:
      'Partial partitions: two halves that only one server connects, or a ring in which each server sees a different majority.',
    nodes: [3, 7],
    durationMs: 12_000,
    workload: mix({ put: 3, get: 4, delete: 1, cas: 1 }),
    faults: [
      partitions({ everyMs: [700, 2_500], lastMs: [500, 3_000], kinds: { bridge: 2, ring: 1, split: 1 } }),
    ],
    coverageGoals: ['re-elected', 'stepped-down-without-quorum', 'log-truncated'],
  }),
  /** Links change every 40 ms. */
  replicated({
    name: 'flapping-links',
    summary: 'Links fail and recover faster than an election can finish.',
    durationMs: 12_000,
    workload: mix({ put: 3, get: 4, cas: 1 }),
    faults: [
      flappingLinks({ everyMs: [500, 2_500], lastMs: [500, 3_000] }),
      partitions({ everyMs: [2_000, 5_000], lastMs: [300, 1_000], kinds: { isolatedLeader: 1 } }),
    ],
    coverageGoals: ['re-elected', 'reply-remembered', 'stepped-down-without-quorum'],
  }),
  replicated({
    name: 'lossy-and-slow',
    summary:
      'Messages are lost, or delayed for longer than an election takes, so that votes and acknowledgements arrive in later terms.',
    durationMs: 15_000,
    process: replica({ batchEntries: [8, 64] }),
    workload: mix({ put: 3, get: 4, cas: 1 }, { thinkMs: [40, 300], burst: [8, 60] }),
    network: {
      delay: { minUs: 1_000, maxUs: 12_000, tailPpm: 60_000, tailMaxUs: 120_000 },
      reorderPpm: 60_000,
      reorderMaxUs: 500_000,
    },
    faults: [
      lossyLinks({ everyMs: [700, 2_500], lastMs: [500, 2_500], lossPpm: [50_000, 500_000] }),
      slowLinks({ everyMs: [1_000, 4_000], lastMs: [500, 2_000], delayUs: [5_000, 60_000] }),
      crashes({ everyMs: [1_500, 4_000], downMs: [100, 800], leader: 0.6 }),
    ],
    coverageGoals: ['re-elected', 'vote-split', 'reply-remembered', 'operation-unknown'],
  }),
  /** The network stays like this while progress is checked. */
  replicated({
    name: 'duplicated-and-reordered',
    summary:
      'Messages are duplicated and reordered, so that old appends, rejections, snapshots and requests arrive after newer ones.',
    clients: [2, 5],
    durationMs: 12_000,
    process: replica({ batchEntries: [2, 16], windowAppends: [4, 16], snapshotEvery: [8, 300] }),
    workload: mix({ put: 5, get: 3, cas: 1 }, { thinkMs: [60, 250], burst: [8, 40] }),
    network: { lossPpm: 20_000, duplicationPpm: 200_000, reorderPpm: 150_000, reorderMaxUs: 150_000 },
    faults: [
      duplicatingLinks(),
      reorderingLinks(),
      crashes({ everyMs: [800, 2_500], downMs: [200, 1_500], leader: 0.3 }),
      partitions({
        everyMs: [1_500, 4_000],
        lastMs: [300, 1_500],
        kinds: { isolated: 1, isolatedLeader: 1 },
      }),
    ],
    coverageGoals: ['re-elected', 'snapshot-installed', 'log-truncated', 'reply-remembered'],
  }),
  /**
   * By then there is another term, another boot, or the session has moved on. No such vote, acknowledgement,
   * chunk, read or request may count.
   *
   * All hosts are healed at once. A leader outside a healed quorum would get late answers for 3 s, and its
   * late heartbeats would prevent an election for 3 s more, so no Raft could serve a client in time.
   */
  replicated({
    name: 'late-copies',
    summary: 'Messages arrive twice, and some duplicates come seconds later, after an election or a restart.',
    durationMs: 12_000,
    healMs: { quorum: 0, all: 6_000 },
    process: replica({ snapshotEvery: [20, 200] }),
    workload: mix({ put: 5, get: 4, cas: 2, delete: 1 }, { thinkMs: [20, 150] }),
    network: { lossPpm: 10_000, duplicationPpm: 1_000_000, reorderPpm: 50_000, reorderMaxUs: 3_000_000 },
    faults: [
      crashes({ everyMs: [500, 2_000], downMs: [20, 400], power: 0.4, leader: 0.5 }),
      partitions({
        everyMs: [2_000, 5_000],
        lastMs: [200, 1_000],
        kinds: { isolatedLeader: 1, isolated: 1 },
      }),
    ],
    coverageGoals: ['re-elected', 'log-truncated', 'reply-remembered', 'snapshot-installed'],
  }),
];
