/** Locks: queues, leases, stale holders, and the sessions that they depend on. */
import { deadlineNotLate } from '../../properties/sessions/deadline-not-late.ts';
import { limitsExact } from '../../properties/limits/limits-exact.ts';
import { lockProperties } from '../../properties/built-in.ts';
import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { driftingClocks, jumpingWallClocks } from '../../sim/faults/nemesis/clocks.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { lossyLinks, slowLinks } from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../sim/faults/nemesis/pauses.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { inTurn } from '../engine/author/workload.ts';
import { smallLimits, withEdges } from '../replica/edge-requests.ts';
import { guardedChanges, lockTurns } from '../replica/lock-workload.ts';
import { replica } from '../replica/replica-system.ts';
import { withQuietClients } from '../replica/session-workload.ts';
import { turns } from '../replica/turn-workload.ts';
import { guardedDataSafety, lockSafety, lockSafetyWithSessionsOf, replicated, safety } from './standards.ts';
import growingLatency from './growing-latency.ts';

export const locks: readonly Scenario[] = [
  /** Data that a lock guards is written only under its token. */
  replicated({
    name: 'lock-storm',
    summary:
      'Many clients compete for a few locks while leaders crash and the network splits. Requests queue up, leases expire, and former holders write with stale fencing tokens.',
    clients: [3, 8],
    durationMs: 40_000,
    workload: lockTurns(),
    faults: [
      crashes({ everyMs: [1_500, 5_000], downMs: [100, 1_500], leader: 0.6, power: 0.3 }),
      partitions({ everyMs: [3_000, 9_000], lastMs: [500, 3_000] }),
    ],
    properties: lockSafety,
    coverageGoals: [
      're-elected',
      'lock-queued',
      'granted-from-queue',
      'lease-expired',
      'stale-token-refused',
      'lock-reentered',
    ],
  }),
  /**
   * Another client holds the lock by then, and only the token tells the two apart (Kleppmann 2016; Burrows
   * 2006, section 2.4).
   */
  replicated({
    name: 'zombie-holder',
    summary:
      'Lock holders freeze until their lease has expired, and then write with their stale fencing token.',
    nodes: 3,
    clients: [3, 5],
    durationMs: 60_000,
    workload: lockTurns({
      locks: [1, 2],
      ttlsMs: [1_000, 2_000],
      writes: [2, 6],
      staleChance: 5,
      waitsMs: [0, 4_000, 12_000],
    }),
    faults: [
      clientFaults({ everyMs: [2_000, 6_000], lastMs: [1_500, 9_000], holderPause: 3, pause: 1 }),
      crashes({ everyMs: [6_000, 15_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: lockSafety,
    coverageGoals: [
      'lease-expired',
      'granted-from-queue',
      'stale-token-refused',
      'holder-slept-through-lease',
    ],
  }),
  /**
   * The resource cannot ask who holds the lock. It stores the greatest token that it has seen with its data,
   * and refuses smaller ones, also after its own crashes.
   */
  replicated({
    name: 'zombie-outside',
    summary:
      'Lock holders freeze until their lease has expired, and then write to an external resource. That resource checks fencing tokens, and it crashes too.',
    nodes: 3,
    clients: [4, 6],
    durationMs: 60_000,
    process: replica({ resource: true }),
    workload: lockTurns({
      locks: [1, 2],
      ttlsMs: [1_000, 2_000],
      writes: [2, 6],
      staleChance: 5,
      waitsMs: [0, 4_000, 12_000],
      outside: true,
    }),
    faults: [
      clientFaults({ everyMs: [2_000, 6_000], lastMs: [1_500, 9_000], holderPause: 3, crash: 1 }),
      crashes({ everyMs: [8_000, 20_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: lockSafety,
    coverageGoals: [
      'lease-expired',
      'granted-from-queue',
      'holder-slept-through-lease',
      'resource-wrote',
      'resource-refused',
    ],
  }),
  /**
   * The next leader has known the lease all the time. It ends the lease on time: not early (etcd#12528), and
   * not as if it had just begun (etcd#9395).
   */
  replicated({
    name: 'lease-failover',
    summary:
      'Lock holders die while other clients wait, and leaders crash. Leases must expire neither early nor late.',
    clients: [3, 6],
    durationMs: 60_000,
    workload: withQuietClients(
      lockTurns({
        locks: [1, 2],
        ttlsMs: [0, 2_000, 4_000],
        waitsMs: [3_000, 15_000],
        thinkMs: [50, 300],
      }),
      [35_000, 55_000],
    ),
    faults: [
      clientFaults({ everyMs: [2_000, 5_000], lastMs: [500, 6_000], holderCrash: 1 }),
      crashes({ everyMs: [2_000, 6_000], downMs: [200, 2_000], leader: 0.8, power: 0.3 }),
    ],
    properties: lockSafety,
    coverageGoals: [
      're-elected',
      'lease-expired',
      'holder-died-with-waiter',
      'holder-died-across-failover',
      'granted-from-queue',
    ],
  }),
  replicated({
    name: 'lease-drift',
    summary:
      'Clients renew their leases while clocks drift within the configured limit. No lease may expire early, and no work may start after its lease has expired.',
    durationMs: 60_000,
    workload: turns({ ttlsMs: [1_000, 2_000], stepMs: [20, 200] }),
    faults: [
      driftingClocks({ everyMs: [500, 2_000], lastMs: [1_000, 6_000], ppm: 8_000 }),
      jumpingWallClocks(),
      clientFaults({ everyMs: [3_000, 9_000], lastMs: [500, 3_000], holderPause: 2, holderCrash: 1 }),
      crashes({ everyMs: [4_000, 12_000], downMs: [200, 1_500], leader: 0.8 }),
    ],
    properties: lockSafety,
    coverageGoals: ['lease-expired', 'work-started', 're-elected', 'granted-from-queue'],
  }),
  /**
   * Servers’ clocks run up to a third too fast or too slow, so leases end early without their holders
   * noticing. Properties that assume the bound are switched off, but fencing must hold.
   */
  scenario({
    name: 'lease-drift-beyond',
    summary:
      'Clocks drift far beyond the configured limit, so leases expire early. Fencing tokens must still keep stale writes out.',
    nodes: 3,
    clients: [3, 5],
    durationMs: 60_000,
    process: replica(),
    workload: lockTurns({
      locks: [1, 2],
      ttlsMs: [1_000, 2_000],
      writes: [3, 8],
      waitsMs: [0, 4_000, 12_000],
    }),
    faults: [
      driftingClocks({ everyMs: [500, 2_000], lastMs: [1_000, 6_000], ppm: 300_000 }),
      clientFaults({ everyMs: [3_000, 9_000], lastMs: [500, 4_000], holderPause: 1 }),
      crashes({ everyMs: [5_000, 12_000], downMs: [200, 1_500], leader: 0.8 }),
    ],
    // The model of the lock expects leases of their full length. Elections depend on clocks too, so progress
    // is not checked.
    properties: lockSafety.filter(({ id }) => id !== 'linearizable-lock' && id !== 'progress'),
    coverageGoals: ['lease-expired', 'granted-from-queue', 'stale-token-refused'],
  }),
  growingLatency,
  /**
   * One end of the lease frees the lock, however often it was acquired. The next waiter then holds it once.
   */
  replicated({
    name: 'reentrant-holder-dies',
    summary:
      'Clients die while they hold a lock that they have acquired twice. One expiry of the lease must free the lock for the next waiter.',
    nodes: 3,
    clients: [3, 6],
    durationMs: 60_000,
    workload: lockTurns({
      locks: [1, 2],
      ttlsMs: [2_000, 4_000],
      waitsMs: [4_000, 12_000],
      writes: [1, 4],
      reenterChance: 90,
    }),
    faults: [
      clientFaults({ everyMs: [2_000, 5_000], lastMs: [500, 6_000], holderCrash: 1 }),
      crashes({ everyMs: [6_000, 15_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: lockSafety,
    coverageGoals: ['reentrant-holder-died', 'lock-reentered', 'lease-expired', 'granted-from-queue'],
  }),
  /** No lock may go to a client that is gone (etcd#11456). */
  replicated({
    name: 'waiters-die',
    summary:
      'Clients that wait for a lock die, close their sessions or time out. They must not get the lock, and the other waiters must keep their order.',
    nodes: 3,
    clients: [5, 10],
    durationMs: 90_000,
    process: replica({ sessionTtlMs: 10_000 }),
    workload: withQuietClients(
      lockTurns({
        locks: 1,
        ttlsMs: [4_000, 8_000],
        waitsMs: [2_000, 30_000],
        thinkMs: [100, 600],
        closeChance: 10,
        forgetChance: 20,
      }),
      [15_000, 70_000],
    ),
    faults: [
      clientFaults({ everyMs: [1_000, 4_000], lastMs: [2_000, 30_000], waiterCrash: 3, holderCrash: 1 }),
      crashes({ everyMs: [8_000, 20_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: lockSafetyWithSessionsOf(10_000_000),
    coverageGoals: [
      'waiter-died',
      'waiter-timed-out',
      'granted-from-queue',
      'lock-freed-with-session',
      'session-expired',
      'session-closed',
    ],
  }),
  /**
   * A cancel may overtake its request, or come after the grant. Either way the client must not keep a lock
   * that it no longer wants.
   */
  replicated({
    name: 'waits-cancelled',
    summary:
      'Clients cancel their requests for locks and abort their work, during message loss and failovers. No cancelled request may get a lock.',
    nodes: 3,
    clients: [4, 7],
    durationMs: 40_000,
    workload: inTurn(
      lockTurns({
        locks: [1, 2],
        thinkMs: [20, 200],
        waitsMs: [2_000, 8_000],
        ttlsMs: [2_000, 4_000],
        forgetChance: 20,
        cancelChance: 60,
        cancelAfterMs: [0, 1_500],
      }),
      turns({
        locks: [1, 2],
        thinkMs: [50, 400],
        steps: [1, 6],
        stepMs: [20, 200],
        abortChance: 60,
        abortAfterMs: [0, 1_500],
      }),
    ),
    faults: [
      lossyLinks({ everyMs: [1_000, 4_000], lastMs: [500, 2_500], lossPpm: [50_000, 300_000] }),
      crashes({ everyMs: [3_000, 9_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: lockSafety,
    coverageGoals: [
      'waiter-cancelled',
      'cancel-overtook-request',
      'cancel-came-late',
      'wait-aborted',
      'granted-from-queue',
      're-elected',
    ],
  }),
  /** Each operation that changes data must check the token. */
  replicated({
    name: 'zombie-changes',
    summary:
      'Lock holders freeze until their lease has expired, and then try writes, compare-and-sets and deletes with their stale fencing token.',
    nodes: 3,
    clients: [3, 5],
    durationMs: 60_000,
    workload: lockTurns({
      locks: [1, 2],
      ttlsMs: [1_000, 2_000],
      writes: [2, 6],
      staleChance: 40,
      waitsMs: [0, 4_000, 12_000],
      changes: guardedChanges,
    }),
    faults: [
      clientFaults({ everyMs: [2_000, 6_000], lastMs: [1_500, 9_000], holderPause: 3, pause: 1 }),
      crashes({ everyMs: [6_000, 15_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: guardedDataSafety,
    coverageGoals: [
      'lease-expired',
      'granted-from-queue',
      'stale-token-refused',
      'holder-slept-through-lease',
    ],
  }),
  /**
   * Clients that die right after their start leave their sessions behind. When the limit is reached, new ones
   * are refused until others expire. A thousand sessions then end in few entries, with their locks and places
   * in queues.
   *
   * Progress is not checked: a server that restarts counts the time of a session again, so a group can stay
   * full for the whole length of a session. The history of the locks is not searched either: a client that
   * dies before it knows its session leaves requests that no order can place, and here there are hundreds.
   * Exclusion, tokens, order and leases are checked in the order of the log.
   */
  scenario({
    name: 'session-storm',
    summary:
      'Clients crash again and again without closing their sessions, until the maximum number of sessions is open.',
    nodes: 3,
    clients: [10, 14],
    durationMs: 75_000,
    process: replica({ sessionTtlMs: 60_000, snapshotEvery: [300, 1_000], batchEntries: [8, 64] }),
    workload: withEdges(
      lockTurns({
        locks: [4, 6],
        thinkMs: [40, 90],
        waitsMs: [0, 500],
        reenterChance: 0,
        closeChance: 0,
      }),
      smallLimits({ sessions: [16, 200] }),
    ),
    faults: [
      clientFaults({ everyMs: [15, 45], lastMs: [1, 10], crash: 1 }),
      crashes({ everyMs: [10_000, 30_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: [...safety, ...lockProperties, limitsExact, deadlineNotLate],
    coverageGoals: ['sessions-full', 'session-expired', 'lease-expired', 'lock-granted'],
  }),
  /** The client library renews the lock by itself. */
  replicated({
    name: 'turns-under-lock',
    summary:
      'Clients work inside withLock() during partitions, pauses and slow links. No work may start after its lease has expired.',
    clients: [2, 5],
    durationMs: 60_000,
    workload: turns(),
    faults: [
      clientFaults({
        everyMs: [2_000, 8_000],
        lastMs: [500, 6_000],
        holderPause: 2,
        pause: 1,
        holderCrash: 1,
      }),
      partitions({ everyMs: [3_000, 9_000], lastMs: [500, 6_000] }),
      slowLinks({ everyMs: [4_000, 12_000], lastMs: [1_000, 6_000], delayUs: [20_000, 400_000] }),
      crashes({ everyMs: [4_000, 12_000], downMs: [200, 2_000], leader: 0.6 }),
    ],
    properties: lockSafety,
    coverageGoals: [
      're-elected',
      'lock-queued',
      'granted-from-queue',
      'lease-expired',
      'lock-reentered',
      'work-started',
    ],
  }),
  /** A single server still leads when it resumes, and has heard of no waiter meanwhile. */
  replicated({
    name: 'waiters-outlast-freezes',
    summary:
      'The only server freezes for longer than a lease, while clients wait for a lock and some of them die. Only the dead waiters may be passed over.',
    nodes: 1,
    clients: [4, 7],
    durationMs: 40_000,
    workload: turns({ locks: 1, waitMs: [10_000, 30_000], ttlsMs: [2_000, 5_000], steps: [1, 8] }),
    faults: [
      pauses({ everyMs: [6_000, 12_000], lastMs: [500, 6_000] }),
      clientFaults({
        everyMs: [3_000, 8_000],
        lastMs: [2_000, 8_000],
        waiterCrash: 2,
        holderCrash: 1,
        pause: 1,
      }),
    ],
    properties: lockSafety,
    coverageGoals: ['lease-expired', 'waiter-died', 'granted-from-queue'],
  }),
];
