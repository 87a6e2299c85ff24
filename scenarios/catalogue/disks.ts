/** Disks that stall, fail, fill up and rot. */
import { crashes, majorityRestarts, outages } from '../../sim/faults/nemesis/crashes.ts';
import { readErrors, writeErrors } from '../../sim/faults/nemesis/disk-io.ts';
import { damage, fsyncErrors, fullDisks, rottingSnapshots } from '../../sim/faults/nemesis/disk-trouble.ts';
import { fsyncStalls, isolatedStalledLeaders } from '../../sim/faults/nemesis/disks.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { mix } from '../engine/author/workload.ts';
import { replica } from '../replica/replica-system.ts';
import { crashesAtRenames } from './crashes-at-renames.ts';
import { replicated } from './standards.ts';

export const disks: readonly Scenario[] = [
  /**
   * This scenario shows what was said before it was durable: a vote given twice, an acknowledgement for an
   * entry that is lost.
   */
  replicated({
    name: 'crash-during-fsync',
    summary:
      'Servers lose power during fsyncs and votes, on disks that stall for longer than an election takes.',
    durationMs: 14_000,
    workload: mix({ put: 5, get: 3, cas: 1 }),
    fsync: { minUs: 300, maxUs: 4_000, tailPpm: 100_000, tailMaxUs: 20_000 },
    faults: [
      crashes({ everyMs: [500, 2_500], downMs: [50, 700], aimedAtFsync: 0.45, aimedAtVote: 0.45 }),
      fsyncStalls({ everyMs: [1_500, 4_000], lastMs: [200, 3_000] }),
      isolatedStalledLeaders(),
      partitions({
        everyMs: [1_500, 4_000],
        lastMs: [200, 900],
        kinds: { isolatedLeader: 2, isolatedAtElection: 1 },
      }),
    ],
    coverageGoals: ['crashed-in-fsync', 'fsync-outlasted-election', 'torn-tail-cut', 're-elected'],
  }),
  /**
   * Fsyncs take tens of milliseconds, so power cuts tear long unsynced tails. What a recovery has cut off
   * must not come back at a later boot.
   */
  replicated({
    name: 'torn-tail',
    summary:
      'Servers with slow disks lose power under heavy writing, sometimes during recovery. Each must discard the half-written end of its log.',
    clients: [3, 6],
    durationMs: 12_000,
    process: replica({ batchEntries: [8, 64] }),
    workload: mix({ put: 8, get: 1, delete: 1 }, { thinkMs: [40, 200], mode: 'open', burst: [8, 60] }),
    fsync: { minUs: 1_000, maxUs: 12_000, tailPpm: 50_000, tailMaxUs: 80_000 },
    faults: [
      crashes({ everyMs: [150, 900], downMs: [5, 400], power: 1, aimedAtFsync: 0.6 }),
      majorityRestarts({ everyMs: [2_000, 5_000], downMs: [20, 300] }),
      crashesAtRenames,
    ],
    coverageGoals: ['crashed-in-fsync', 'torn-tail-cut', 're-elected', 'restarted-from-snapshot'],
  }),
  /**
   * A replica must stop after a failed fsync and never repeat it. The data stays readable, and a second fsync
   * reports success, but the next power cut loses it.
   */
  replicated({
    name: 'fsync-errors',
    summary:
      'Fsyncs, writes and reads fail, so servers stop and restart, and they also lose power. No server may rely on data whose fsync failed.',
    durationMs: 15_000,
    workload: mix({ put: 6, get: 3, delete: 1 }, { thinkMs: [5, 60] }),
    faults: [
      fsyncErrors({ everyMs: [400, 2_000], lastMs: [20, 1_000] }),
      crashes({ everyMs: [800, 3_000], downMs: [20, 500], power: 0.8 }),
      majorityRestarts({ everyMs: [4_000, 8_000], downMs: [20, 300] }),
      writeErrors({ lastMs: [20, 600] }),
      readErrors({ lastMs: [20, 300] }),
    ],
    coverageGoals: ['disk-failed', 're-elected', 'crashed-in-fsync'],
  }),
  /** A batch, a snapshot or the segment of a recovery is cut short. */
  replicated({
    name: 'disk-full',
    summary:
      'Disks fill up in the middle of a write. The servers stop, and restart from their durable state when there is room again.',
    durationMs: 15_000,
    process: replica({ snapshotEvery: [20, 200] }),
    workload: mix({ put: 8, get: 2, delete: 1 }, { thinkMs: [5, 60] }),
    faults: [
      fullDisks({ everyMs: [400, 2_000], lastMs: [100, 1_200] }),
      crashes({ everyMs: [800, 3_000], downMs: [20, 500], power: 0.5 }),
      crashesAtRenames,
    ],
    coverageGoals: ['disk-was-full', 'disk-failed', 're-elected', 'snapshot-taken'],
  }),
  /**
   * Damage shows when a server starts again. A server that has lost entries that it had acknowledged must not
   * vote until the others have given them back, whatever happens meanwhile. Votes that it gave still bind it.
   */
  replicated({
    name: 'corrupt-minority',
    summary:
      'The logs of a minority of the servers are corrupted. Those servers must not vote until the others have repaired them.',
    durationMs: 15_000,
    process: replica({ snapshotEvery: [20, 200] }),
    workload: mix({ put: 6, get: 3, delete: 1, cas: 2 }, { thinkMs: [5, 60] }),
    faults: [
      damage({ everyMs: [500, 2_500], downMs: [20, 600] }),
      crashes({ everyMs: [500, 2_500], downMs: [20, 500], power: 0.5, leader: 0.4, aimedAtFsync: 0.2 }),
      partitions({ everyMs: [3_000, 6_000], lastMs: [300, 1_500] }),
    ],
    coverageGoals: [
      'damage-found',
      'repaired',
      'snapshot-damaged',
      'crashed-in-repair',
      're-elected',
      'snapshot-installed',
    ],
  }),
  /**
   * A leader that sends a snapshot checks its own file first, and writes it again from memory if it has
   * rotted. Other damage shows at the next start, and the other servers repair that server. Some snapshot
   * intervals are long and crashes are frequent, so that a rewritten file is read at a start before the next
   * snapshot replaces it.
   */
  replicated({
    name: 'rotting-snapshots',
    summary:
      'Snapshot files are corrupted while their servers run. Such a file is rewritten when a follower needs it, or repaired at the next start.',
    durationMs: 15_000,
    process: replica({ snapshotEvery: [10, 300], keptBehind: [0, 5] }),
    workload: mix({ put: 6, get: 3, delete: 1, cas: 2 }, { thinkMs: [5, 60] }),
    faults: [
      rottingSnapshots(),
      outages({ perMs: 4_000, lastMs: [300, 2_000], atMs: [500, 3_000] }),
      crashes({ everyMs: [700, 2_500], downMs: [20, 500], power: 0.5, leader: 0.6 }),
      partitions({ everyMs: [2_000, 5_000], lastMs: [300, 1_500] }),
      readErrors({ lastMs: [300, 1_500] }),
    ],
    coverageGoals: ['snapshot-rewritten', 'snapshot-damaged', 'repaired', 'snapshot-installed'],
  }),
  /**
   * A server rots again while it is repaired, its disk fills up while the repaired log is written, and fsyncs
   * fail while other servers lose power. Short logs and many snapshots make it likely that damage hits a
   * record.
   */
  replicated({
    name: 'failing-disks',
    summary:
      'Corruption, failing and stalling fsyncs, full disks and power cuts come together, faster than the servers can repair their logs.',
    nodes: [3, 7],
    durationMs: 15_000,
    process: replica({ snapshotEvery: [5, 40], keptBehind: [0, 3] }),
    workload: mix({ put: 6, get: 2, delete: 1, cas: 2 }, { thinkMs: [5, 60] }),
    faults: [
      damage({ everyMs: [100, 700], downMs: [5, 200], misdirected: 0.6 }),
      crashes({ everyMs: [400, 2_000], downMs: [5, 300], power: 0.7, leader: 0.5, aimedAtFsync: 0.4 }),
      majorityRestarts({ everyMs: [2_000, 5_000], downMs: [5, 200] }),
      fsyncErrors({ everyMs: [2_000, 5_000], lastMs: [20, 600] }),
      fullDisks({ everyMs: [2_000, 5_000], lastMs: [50, 600] }),
      fsyncStalls({ everyMs: [3_000, 7_000] }),
      partitions({ everyMs: [3_000, 6_000], lastMs: [200, 1_000] }),
      readErrors({ everyMs: [3_000, 7_000], lastMs: [20, 300] }),
      writeErrors({ everyMs: [3_000, 7_000], lastMs: [20, 300] }),
      crashesAtRenames,
    ],
    coverageGoals: [
      'damage-found',
      'repaired',
      'snapshot-damaged',
      'crashed-in-repair',
      'disk-failed',
      'disk-was-full',
      'snapshot-installed',
      're-elected',
    ],
  }),
];
