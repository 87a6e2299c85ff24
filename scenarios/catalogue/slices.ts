/** Slices are tiny here, so a small state needs as many of them as a large one does on a real host. */
import { crashes, outages } from '../../sim/faults/nemesis/crashes.ts';
import { fullDisks, rottingSnapshots } from '../../sim/faults/nemesis/disk-trouble.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { inTurn, mix } from '../engine/author/workload.ts';
import { rounds } from '../replica/barrier-workload.ts';
import { lockTurns } from '../replica/lock-workload.ts';
import { replica } from '../replica/replica-system.ts';
import { conflicts } from '../replica/sibling-workload.ts';
import { coordinationSafety, replicated } from './standards.ts';

const faults = [
  crashes({ everyMs: [500, 2_000], downMs: [20, 800], leader: 0.4, power: 0.6 }),
  outages({ perMs: 5_000, lastMs: [1_000, 3_000], atMs: [500, 3_000] }),
  partitions({ everyMs: [2_000, 5_000], lastMs: [300, 1_500] }),
];
const goals = [
  'applied-during-snapshot',
  'crashed-during-snapshot',
  'snapshot-installed',
  'restarted-from-snapshot',
];
const process = replica({ snapshotEvery: [10, 60], keptBehind: [0, 10], sliceBytes: [16, 200] });

export const slices: readonly Scenario[] = [
  replicated({
    name: 'snapshot-slices',
    summary:
      'Snapshots are taken, written, checked and loaded in many small steps, with writes and crashes between the steps.',
    durationMs: 8_000,
    process,
    workload: mix({ put: 6, get: 2, delete: 1, cas: 1 }, { keys: [20, 80], thinkMs: [20, 80] }),
    faults: [
      ...faults,
      rottingSnapshots({ everyMs: [50, 300] }),
      fullDisks({ everyMs: [3_000, 8_000], lastMs: [50, 400] }),
    ],
    coverageGoals: [...goals, 'snapshot-rewritten'],
  }),
  replicated({
    name: 'coordination-in-slices',
    summary:
      'Locks, barriers and keys with concurrent values change while a snapshot is taken in many small steps.',
    nodes: 3,
    clients: 6,
    durationMs: 8_000,
    process,
    workload: inTurn(
      lockTurns({ locks: 2, thinkMs: 60, ttlsMs: [0, 2_000] }),
      rounds({ kinds: ['timed'], thinkMs: 60, timeoutMs: 1_000 }),
      conflicts({ keys: 2, thinkMs: 60 }),
    ),
    faults,
    properties: coordinationSafety,
    coverageGoals: goals,
  }),
];
