/**
 * Four scenarios of the Raft core: a calm cluster, and leaders that crash or are cut off.
 *
 * A scenario gives ranges, such as `clients: [2, 5]`, and each seed draws its own values from them.
 * `replicated()` adds what all of these share: three to five replicas, the properties of Raft, and checks of
 * linearizability and of progress after the faults are healed. It also lists coverage goals. A campaign of 50
 * seeds or more fails if none of them gets into such a situation, because then passing would prove little.
 */
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { leaderChurn } from '../../sim/faults/nemesis/leader-churn.ts';
import { slowLinks } from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { harmlessFaults } from '../engine/author/harmless-faults.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { mix } from '../engine/author/workload.ts';
import { replica } from '../replica/replica-system.ts';
import { replicated } from './standards.ts';

export const leaders: readonly Scenario[] = [
  /** A violation here needs no host to fail. */
  replicated({
    name: 'steady-state',
    summary: 'The baseline: only a little message loss, with random cluster sizes, workloads and limits.',
    nodes: [1, 7],
    clients: [1, 6],
    durationMs: 10_000,
    workload: mix({ put: 4, get: 5, delete: 1, cas: 2 }),
    extraFaults: harmlessFaults,
    coverageGoals: ['leader-elected', 'snapshot-taken', 'proposal-refused', 'redirected', 'healed'],
  }),
  /**
   * Entries that an earlier leader left on some disks must neither be committed by counting nor get lost
   * (paper, figure 8). Requests that are retried at the next leader must not be executed twice.
   */
  replicated({
    name: 'leader-crash',
    summary: 'Leaders crash, often just after their election, and clients retry at the next leader.',
    clients: [2, 5],
    durationMs: 12_000,
    workload: mix({ put: 4, get: 4, cas: 1 }),
    faults: [
      // Of ten crashes, four hit the leader, four a leader that was just elected, and two any server.
      // Half of them are power cuts, which can lose what was written but not synced.
      crashes({ everyMs: [300, 1_500], downMs: [100, 1_200], leader: 0.4, aimedAtElection: 0.4, power: 0.5 }),
    ],
    coverageGoals: [
      're-elected',
      'snapshot-installed',
      'log-truncated',
      'reply-remembered',
      'operation-unknown',
    ],
  }),
  /**
   * The next leader is cut off before the first one is back. So long logs of old terms meet short logs of
   * newer terms.
   */
  replicated({
    name: 'leader-isolated',
    summary:
      'Leaders are cut off while clients write to them in bursts. Often the next leader is cut off before the previous one is back.',
    clients: [2, 5],
    durationMs: 14_000,
    process: replica({ batchEntries: [1, 2], windowAppends: [1, 4], snapshotEvery: [100, 1_000] }),
    workload: mix({ put: 6, get: 2, cas: 1 }, { thinkMs: [20, 120], burst: [20, 160] }),
    faults: [
      partitions({
        everyMs: [300, 1_200],
        lastMs: [300, 1_200],
        kinds: { isolatedLeader: 2, isolatedAtElection: 4 },
      }),
      crashes({ everyMs: [1_500, 5_000], downMs: [100, 600], power: 0.5 }),
      slowLinks({ everyMs: [2_000, 6_000], lastMs: [500, 2_000], delayUs: [2_000, 40_000] }),
    ],
    coverageGoals: [
      'leader-deposed-uncommitted',
      'stepped-down-without-quorum',
      'two-leaders',
      'log-truncated',
    ],
  }),
  /** Each short term leaves entries on a few disks, which later leaders must neither trust nor lose. */
  replicated({
    name: 'leader-churn',
    summary: 'Each new leader soon loses the links to its followers, until the next one is elected.',
    clients: [2, 5],
    durationMs: 10_000,
    process: replica({ batchEntries: [1, 4], snapshotEvery: [20, 1_000] }),
    workload: mix({ put: 6, get: 3, cas: 1 }),
    faults: [leaderChurn(), crashes({ everyMs: [1_000, 4_000], downMs: [1, 200], aimedAtVote: 0.3 })],
    coverageGoals: ['re-elected', 'leader-deposed-uncommitted', 'two-leaders', 'log-truncated'],
  }),
];
