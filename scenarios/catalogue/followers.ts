/**
 * Scenarios for the work that a leader leaves to its followers: reads, leadership itself, snapshots in
 * chunks, a full window.
 */
import { crashes, outages } from '../../sim/faults/nemesis/crashes.ts';
import { fsyncStalls } from '../../sim/faults/nemesis/disks.ts';
import { duplicatingLinks, lossyLinks, reorderingLinks, slowLinks } from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../sim/faults/nemesis/pauses.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { mix } from '../engine/author/workload.ts';
import { replica } from '../replica/replica-system.ts';
import { replicated, safetyAndProgress } from './standards.ts';

export const followers: readonly Scenario[] = [
  /**
   * A replica that answers without asking a leader that a quorum still follows returns an old value. Some
   * replicas have room for few reads at a time.
   */
  replicated({
    name: 'follower-reads',
    summary: 'Clients read a few frequently written keys at any replica, under many kinds of partition.',
    clients: [3, 6],
    durationMs: 12_000,
    process: replica({ readsAt: 'any', pendingReads: [4, 100] }),
    workload: mix({ put: 3, get: 6 }, { keys: [1, 3], thinkMs: [5, 60] }),
    faults: [
      partitions({
        everyMs: [300, 1_500],
        lastMs: [300, 2_000],
        kinds: {
          split: 2,
          isolated: 1,
          isolatedLeader: 2,
          isolatedAtElection: 1,
          oneWay: 2,
          bridge: 1,
          ring: 1,
        },
      }),
      crashes({ everyMs: [1_500, 4_000], downMs: [100, 600], power: 0.5 }),
    ],
    coverageGoals: [
      'read-at-leader',
      'read-at-follower',
      're-elected',
      'two-leaders',
      'redirected',
      'read-refused',
    ],
  }),
  replicated({
    name: 'transfer-storm',
    summary: 'Leadership is transferred again and again, under load, crashes and partitions.',
    durationMs: 12_000,
    workload: mix(
      { put: 4, get: 4, cas: 1 },
      { thinkMs: [10, 80], burst: [8, 60], transferEveryMs: [100, 800] },
    ),
    faults: [
      partitions({ everyMs: [1_000, 3_000], lastMs: [300, 1_500], kinds: { isolatedLeader: 1, split: 1 } }),
      crashes({ everyMs: [1_500, 4_000], downMs: [100, 600], power: 0.5, leader: 0.5 }),
      lossyLinks({ everyMs: [2_000, 5_000], lastMs: [500, 2_000] }),
    ],
    coverageGoals: ['leadership-transferred', 'transfer-given-up', 'read-at-leader'],
  }),
  /** The target can only catch up because the leader stops accepting writes during a transfer. */
  scenario({
    name: 'transfer-under-load',
    summary: 'Leadership is transferred while writes arrive faster than any follower acknowledges them.',
    nodes: 3,
    clients: [2, 3],
    durationMs: 3_000,
    progressBoundMs: 5_000,
    healMs: { quorum: 5_500, all: 5_500 },
    process: replica({
      batchEntries: 64,
      snapshotEvery: 1_000,
      uncompactedEntries: 10_000,
      pendingProposals: 128,
      uncommittedBytes: 16_777_216,
    }),
    workload: mix({ put: 1 }, { thinkUs: 1_000, mode: 'open', transferEveryMs: [300, 1_500] }),
    faults: [pauses({ everyMs: [1_000, 3_000], lastMs: [100, 600], leader: 0.5 })],
    properties: safetyAndProgress,
    coverageGoals: ['leadership-transferred'],
  }),
  /** A transfer goes on where it was, or starts again. A snapshot is never put together from two. */
  replicated({
    name: 'snapshot-chunks',
    summary:
      'Snapshots are sent in many small chunks over unreliable links, while leaders change and followers crash.',
    durationMs: 14_000,
    process: replica({
      batchEntries: [8, 64],
      snapshotEvery: [10, 40],
      keptBehind: [0, 3],
      chunkBytes: [40, 300],
      windowChunks: [1, 8],
    }),
    workload: mix({ put: 6, get: 2, cas: 1 }, { keys: [8, 40], thinkMs: [10, 60], burst: [8, 60] }),
    network: { lossPpm: 60_000, reorderMaxUs: 200_000 },
    faults: [
      crashes({ everyMs: [700, 2_500], downMs: [200, 1_500], leader: 0.4, power: 0.5 }),
      partitions({
        everyMs: [1_000, 3_000],
        lastMs: [500, 2_000],
        kinds: { isolated: 2, isolatedLeader: 1 },
      }),
      outages({ perMs: 7_000, lastMs: [2_000, 3_500], atMs: [500, 3_000] }),
      lossyLinks({ everyMs: [1_500, 4_000] }),
      duplicatingLinks({ everyMs: [1_500, 4_000] }),
      reorderingLinks({ everyMs: [1_500, 4_000] }),
    ],
    coverageGoals: ['snapshot-installed', 'snapshot-resumed', 'snapshot-begun-anew', 'snapshot-superseded'],
  }),
  /**
   * One follower is slow, or its links or its disk are. The leader’s window for it is small and runs full,
   * and bursts of clients reach the limit of uncommitted entries. The other servers must not wait for the
   * slow one.
   */
  replicated({
    name: 'slow-follower',
    summary:
      'Clients write in bursts while a follower is slow, so the leader reaches its limit of unacknowledged appends to that follower.',
    durationMs: 12_000,
    process: replica({
      batchEntries: [1, 8],
      windowAppends: [4, 16],
      windowBytes: [1_000, 3_000],
      batchBytes: [40, 200],
      uncommittedBytes: [3_000, 8_000],
    }),
    workload: mix({ put: 6, get: 2, cas: 1 }, { thinkMs: [10, 60], burst: [20, 120] }),
    faults: [
      slowLinks({ everyMs: [500, 2_000], lastMs: [500, 3_000], delayUs: [2_000, 80_000] }),
      lossyLinks({ everyMs: [1_500, 4_000], lastMs: [300, 1_500] }),
      pauses({ everyMs: [1_500, 4_000], lastMs: [100, 800] }),
      fsyncStalls({ everyMs: [2_000, 5_000] }),
    ],
    coverageGoals: ['proposal-refused', 'uncommitted-full', 're-elected'],
  }),
];
