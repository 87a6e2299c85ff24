/**
 * Locks, barriers and sessions together: what a restart, a limit or the end of a session does to all of them.
 */
import { linearizable } from '../../properties/history/linearizability/linearizable.ts';
import { barrierWithSessionsOf } from '../../properties/history/linearizability/models/barriers/barrier.ts';
import { deadlineNotLate } from '../../properties/sessions/deadline-not-late.ts';
import { limitsExact } from '../../properties/limits/limits-exact.ts';
import { barrierProperties, lockProperties, raftSafety } from '../../properties/built-in.ts';
import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { crashes, majorityRestarts } from '../../sim/faults/nemesis/crashes.ts';
import { lossyLinks } from '../../sim/faults/nemesis/links.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { inTurn, mix } from '../engine/author/workload.ts';
import { rounds } from '../replica/barrier-workload.ts';
import { crowds, manyKeys, manyLocks, manyMembers, manyWriters } from '../replica/limit-workloads.ts';
import { lockTurns } from '../replica/lock-workload.ts';
import { replica } from '../replica/replica-system.ts';
import { endingSessions, withQuietClients } from '../replica/session-workload.ts';
import { lockSafetyWithSessionsOf, replicated, shortHealing } from './standards.ts';

export const coordination: readonly Scenario[] = [
  /**
   * A server that restarts arms its deadlines from its snapshot. If all have restarted, no other server
   * remembers them.
   */
  replicated({
    name: 'deadlines-after-restarts',
    summary:
      'Most or all servers restart from snapshots while clients die. Sessions, leases, waits for locks and barriers must still time out when they are due.',
    nodes: 3,
    clients: [4, 7],
    durationMs: 60_000,
    process: replica({ sessionTtlMs: 10_000, snapshotEvery: [3, 20], keptBehind: 0 }),
    workload: withQuietClients(
      inTurn(
        lockTurns({
          locks: 1,
          ttlsMs: [4_000, 8_000],
          waitsMs: [2_000, 12_000],
          thinkMs: [100, 500],
          forgetChance: 30,
        }),
        rounds({ kinds: ['timed'], timeoutMs: [2_000, 6_000], thinkMs: [200, 800], lateChance: 30 }),
      ),
      [15_000, 45_000],
    ),
    faults: [
      majorityRestarts({ everyMs: [4_000, 15_000], downMs: [50, 500] }),
      clientFaults({
        everyMs: [2_000, 6_000],
        lastMs: [2_000, 20_000],
        waiterCrash: 2,
        holderCrash: 1,
        crash: 1,
      }),
    ],
    properties: [
      ...lockSafetyWithSessionsOf(10_000_000),
      ...barrierProperties,
      linearizable(barrierWithSessionsOf(10_000_000)),
    ],
    coverageGoals: [
      'restarted-from-snapshot',
      'session-expired',
      'lease-expired',
      'waiter-timed-out',
      'barrier-timed-out',
      'granted-from-queue',
    ],
  }),
  /**
   * Only the client knows that two requests are one operation. A session ends while requests are under way:
   * the client closes it, or sleeps for longer than it lives, with a request for a lock in the queue.
   * Only the progress of members is checked: who ends a session does not learn how its other requests ended.
   */
  replicated({
    name: 'sessions-lost-at-work',
    summary:
      'Clients lose their sessions while requests are in flight. Those requests must not be executed again in the next session.',
    nodes: 3,
    clients: [3, 6],
    durationMs: 30_000,
    process: replica({ sessionTtlMs: 10_000 }),
    workload: inTurn(
      endingSessions(
        mix({ put: 5, get: 2, cas: 2 }, { keys: [1, 4], thinkMs: [20, 200], mode: 'open', burst: [8, 40] }),
        [300, 3_000],
      ),
      lockTurns({
        locks: 1,
        ttlsMs: [6_000, 9_000],
        waitsMs: [15_000, 25_000],
        thinkMs: [50, 300],
        forgetChance: 30,
      }),
    ),
    faults: [
      lossyLinks({ everyMs: [1_000, 4_000], lastMs: [500, 2_500], lossPpm: [50_000, 300_000] }),
      clientFaults({ everyMs: [2_000, 6_000], lastMs: [11_000, 16_000], pause: 1 }),
      crashes({ everyMs: [3_000, 9_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: lockSafetyWithSessionsOf(10_000_000).filter(({ id }) => id !== 'progress'),
    coverageGoals: ['session-closed', 'session-expired', 'session-lost-at-work', 'waiter-died', 're-elected'],
  }),
  /**
   * Off-by-one mistakes show only at a limit, and some only after a restart. The histories of locks and
   * barriers are not searched, because hundreds of requests are open at once. Operations need not succeed:
   * a full group refuses requests.
   */
  scenario({
    name: 'full-house',
    summary:
      'Clients reach many limits at once, such as those on locks, queues and barriers, while servers restart from snapshots.',
    nodes: 3,
    clients: [5, 7],
    durationMs: 15_000,
    ...shortHealing,
    process: replica({
      snapshotEvery: [30, 300],
      keptBehind: [0, 20],
      pendingProposals: 128,
      uncompactedEntries: 10_000,
      uncommittedBytes: 16_777_216,
      windowBytes: 1_048_576,
    }),
    workload: inTurn(manyLocks(), crowds(), manyMembers(), manyLocks(), manyWriters()),
    faults: [
      majorityRestarts({ everyMs: [3_000, 8_000], downMs: [50, 300] }),
      crashes({ everyMs: [4_000, 12_000], downMs: [100, 800], leader: 0.7 }),
    ],
    properties: [...raftSafety, ...lockProperties, ...barrierProperties, limitsExact, deadlineNotLate],
    coverageGoals: [
      'restarted-from-snapshot',
      'locks-full',
      'queue-full',
      'window-full',
      'reentries-full',
      'barriers-full',
      'participants-full',
      'siblings-full',
      'actors-full',
    ],
  }),
  /** The table of keys is full after ten thousand writes, so snapshots are few. */
  scenario({
    name: 'keys-full',
    summary:
      'Clients write new keys until the maximum number of keys is reached, while servers restart from snapshots.',
    nodes: 3,
    clients: 4,
    durationMs: 8_000,
    process: replica({
      batchEntries: 64,
      windowAppends: 16,
      snapshotEvery: [2_500, 5_000],
      keptBehind: [0, 200],
      pendingProposals: 128,
      uncompactedEntries: 10_000,
      uncommittedBytes: 16_777_216,
      batchBytes: 262_144,
      windowBytes: 1_048_576,
    }),
    workload: manyKeys(2_500),
    faults: [majorityRestarts({ everyMs: [1_500, 4_000], downMs: [50, 300] })],
    properties: [...raftSafety, limitsExact],
    coverageGoals: ['keys-full', 'restarted-from-snapshot'],
  }),
];
