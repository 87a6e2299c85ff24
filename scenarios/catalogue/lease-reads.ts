/**
 * Reads that leaders answer from their leases, without a message. They are right as long as no clock drifts
 * more than the bound.
 */
import { linearizable } from '../../properties/history/linearizability/linearizable.ts';
import { register, type RegisterOp } from '../../properties/history/linearizability/models/register.ts';
import type { Property } from '../../properties/property.ts';
import { raftSafety } from '../../properties/built-in.ts';
import { driftingClocks } from '../../sim/faults/nemesis/clocks.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { slowLinks } from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { mix } from '../engine/author/workload.ts';
import { replica } from '../replica/replica-system.ts';

/**
 * Replicas allow for clocks that are 40 % wrong, far more than real ones. So a lease that forgets the drift
 * outlives the promise of its voters by far.
 */
const rhoPpm = 400_000;

/**
 * Real groups with leases wait longer before they elect a leader, so that leases last. Clients have the time
 * to find the next leader meanwhile.
 */
const electionMs = [300, 900] as const;

/** Reads under a lease promise this property. A plan with worse clocks switches it off. */
const leasedRegister: Property = { ...linearizable('register'), assumes: ['damage<=f', 'drift<=rho'] };

/** Whatever the clocks do, only reads may be wrong. */
const writes: Property = {
  ...linearizable({
    ...register,
    name: 'writes',
    handles: (op: RegisterOp) => register.handles!(op) && op.f !== 'get',
  }),
  sentence: 'The writes to each key are linearizable. Reads are left out, because they may be stale.',
};

const workload = mix(
  { put: 4, get: 8, cas: 1 },
  { keys: [1, 2], thinkMs: [2, 12], transferEveryMs: [200, 1_000] },
);

/**
 * A leader that is cut off keeps some clients, whose reads it answers until its lease ends. Meanwhile the
 * others want to elect another one.
 */
const cutOffLeaders = partitions({
  everyMs: [700, 1_800],
  lastMs: [700, 1_500],
  kinds: { isolatedLeader: 4, isolatedAtTransfer: 3, oneWay: 1, split: 1 },
});

/** Progress is not checked: elections depend on clocks, and here they take seconds. */
export const leaseReads: readonly Scenario[] = [
  scenario({
    name: 'lease-reads',
    summary:
      'Leaders serve reads locally under a leader lease, while they are cut off or replaced and clocks drift within the configured limit.',
    nodes: [3, 5],
    clients: [4, 7],
    durationMs: 10_000,
    rhoPpm,
    process: replica({ leaseReads: true, electionMs, rhoPpm, readsAt: 'any' }),
    workload,
    faults: [
      cutOffLeaders,
      driftingClocks({ everyMs: [500, 2_000], lastMs: [500, 3_000], ppm: 30_000 }),
      slowLinks({ everyMs: [1_000, 3_000], lastMs: [300, 1_500], delayUs: [2_000, 60_000] }),
      crashes({ everyMs: [1_000, 3_000], downMs: [20, 400], power: 0.3 }),
    ],
    properties: [...raftSafety, leasedRegister],
    coverageGoals: ['read-by-lease', 'read-at-leader', 'leadership-transferred', 'two-leaders', 're-elected'],
  }),
  /**
   * The same, but the replicas expect good clocks. Then a lease may outlive the promise of its voters, and
   * its reads may miss the newest writes.
   */
  scenario({
    name: 'lease-reads-drift-beyond',
    summary:
      'Clocks drift far more than leader leases allow for. Reads may then be stale, but writes must stay linearizable.',
    nodes: [3, 5],
    clients: [4, 7],
    durationMs: 10_000,
    process: replica({ leaseReads: true, electionMs, readsAt: 'any' }),
    workload,
    faults: [cutOffLeaders, driftingClocks({ everyMs: [100, 500], lastMs: [1_000, 4_000], ppm: 700_000 })],
    properties: [...raftSafety, leasedRegister, writes],
    coverageGoals: ['read-by-lease', 'lease-outlived', 'two-leaders', 're-elected'],
  }),
];
