/** Requests that a well-behaved client would not send, or not in this order. */
import { deadlineNotLate } from '../../properties/sessions/deadline-not-late.ts';
import { limitsExact } from '../../properties/limits/limits-exact.ts';
import { barrierProperties, lockProperties, raftSafety } from '../../properties/built-in.ts';
import { crashes, majorityRestarts } from '../../sim/faults/nemesis/crashes.ts';
import { fsyncStalls } from '../../sim/faults/nemesis/disks.ts';
import { slowLinks } from '../../sim/faults/nemesis/links.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { inTurn, mix } from '../engine/author/workload.ts';
import { oldestGenerations, smallLimits, withEdges } from '../replica/edge-requests.ts';
import { replica } from '../replica/replica-system.ts';
import {
  anyBarrierRequest,
  anyLockRequest,
  anyOperatorRequest,
  drawnRequests,
  secondThoughts,
} from '../replica/request-workloads.ts';
import { memberProperties } from './members.ts';
import { barrierSafety, lockSafety, safety, shortHealing } from './standards.ts';

/** Servers often restart from a snapshot, or get one, so that every odd state also passes through one. */
const fromSnapshots = {
  nodes: 3,
  clients: [3, 4],
  durationMs: 30_000,
  ...shortHealing,
  process: replica({ snapshotEvery: [5, 40], keptBehind: 0 }),
  faults: [
    crashes({ everyMs: [1_500, 5_000], downMs: [200, 1_500], leader: 0.3 }),
    majorityRestarts({ everyMs: [5_000, 15_000], downMs: [50, 300] }),
  ],
} as const;

/** Operations need not end in these scenarios, because a client may wait for something that nobody does. */
const isSafety = ({ id }: { readonly id: string }): boolean => id !== 'progress';

export const requests: readonly Scenario[] = [
  scenario({
    ...fromSnapshots,
    name: 'any-lock-request',
    summary: 'Clients send random lock requests in any order, with values at and beyond the limits.',
    workload: withEdges(
      drawnRequests('closed', 100, anyLockRequest(30_000_000)),
      smallLimits({ locksHeld: [1, 3], lockQueue: [1, 2] }),
    ),
    properties: lockSafety.filter(isSafety),
    coverageGoals: ['granted-from-queue', 'lease-expired', 'waiter-timed-out', 'restarted-from-snapshot'],
  }),
  scenario({
    ...fromSnapshots,
    name: 'any-barrier-request',
    summary:
      'Clients send random requests for parent and child barriers in any order, with valid and invalid settings.',
    workload: withEdges(
      drawnRequests('closed', 50, anyBarrierRequest),
      smallLimits({ barriers: [1, 7] }),
      oldestGenerations,
    ),
    properties: barrierSafety.filter(isSafety),
    coverageGoals: [
      'barrier-tripped',
      'barrier-timed-out',
      'barrier-broken-by-parent',
      'restarted-from-snapshot',
    ],
  }),
  scenario({
    ...fromSnapshots,
    name: 'any-operator-request',
    summary: 'Operators request random membership changes and leadership transfers, including invalid ones.',
    nodes: 9,
    durationMs: 12_000,
    process: replica({ founders: 3, snapshotEvery: [5, 40], keptBehind: 0 }),
    workload: inTurn(drawnRequests('closed', 200, anyOperatorRequest(9)), mix({ put: 1, get: 1 })),
    properties: [...safety, ...memberProperties],
    coverageGoals: ['members-changed', 're-elected'],
  }),
  /** The histories are not searched, because many requests are open at once. */
  scenario({
    name: 'pipelined-requests',
    summary:
      'Clients send requests without waiting for responses. Commits are slow, so leases, waits and barriers time out while later requests are still uncommitted.',
    nodes: 3,
    clients: [2, 5],
    durationMs: 20_000,
    ...shortHealing,
    network: { delay: { minUs: 20_000, maxUs: 30_000, tailPpm: 0, tailMaxUs: 0 } },
    process: replica({ batchEntries: [8, 64], uncommittedBytes: 16_777_216, batchBytes: 262_144 }),
    workload: drawnRequests('open', 250, secondThoughts),
    faults: [
      fsyncStalls({ everyMs: [300, 1_000], lastMs: [50, 250], leader: 0.3, inVote: 0 }),
      slowLinks({ everyMs: [300, 1_500], lastMs: [500, 3_000], delayUs: [20_000, 60_000] }),
    ],
    properties: [...raftSafety, ...lockProperties, ...barrierProperties, limitsExact, deadlineNotLate],
    coverageGoals: ['barrier-tripped', 'barrier-timed-out', 'lease-expired', 'waiter-timed-out'],
  }),
];
