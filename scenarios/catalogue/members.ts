/** Groups whose members change while clients work and servers fail. */
import { caughtUpFirst } from '../../properties/raft/members/caught-up-first.ts';
import { changeAnswers } from '../../properties/raft/members/change-answers.ts';
import { configurationOrder } from '../../properties/raft/members/configuration-order.ts';
import { removedRetires } from '../../properties/raft/members/removed-retires.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { lossyLinks } from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../sim/faults/nemesis/pauses.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { harmlessFaults } from '../engine/author/harmless-faults.ts';
import { inTurn, mix } from '../engine/author/workload.ts';
import { withLastingLearner } from '../replica/lasting-learner.ts';
import { memberChanges, rivalChanges } from '../replica/member-changes.ts';
import { replica } from '../replica/replica-system.ts';
import { roleChanges } from '../replica/role-changes.ts';
import { faultsInChanges } from './faults-in-changes.ts';
import { replicated, safety, safetyAndProgress } from './standards.ts';

/** Further properties of groups whose members change. */
export const memberProperties = [configurationOrder, changeAnswers, removedRetires, caughtUpFirst];

/**
 * A client that knows only the first servers needs one of them to find the group. A healed quorum may have
 * none, so all hosts are healed at once.
 */
const healedAtOnce = { quorum: 0, all: 9_000 };

/** Clients take turns at these: one reads, one sleeps through whole changes, and one is busy. */
const readerSleeperWriter = inTurn(
  mix({ get: 1 }, { thinkMs: [100, 600] }),
  mix({ put: 1, get: 1 }, { thinkMs: [3_000, 7_000] }),
  mix({ put: 4, get: 4, cas: 1 }, { thinkMs: [20, 200] }),
);

export const members: readonly Scenario[] = [
  replicated({
    name: 'members-replaced',
    summary: 'The servers of a cluster are replaced one after another, during crashes and partitions.',
    nodes: 7,
    clients: [2, 4],
    durationMs: 15_000,
    process: replica({ founders: 3 }),
    workload: withLastingLearner(memberChanges({ founders: 3, voters: 3 }, mix({ put: 4, get: 4, cas: 1 }))),
    faults: [
      crashes({ everyMs: [1_500, 4_000], downMs: [100, 1_000], leader: 0.5, power: 0.5 }),
      partitions({ everyMs: [1_500, 4_000], lastMs: [300, 1_500] }),
    ],
    properties: [...safetyAndProgress, ...memberProperties],
    coverageGoals: [
      'members-changed',
      'leader-removed',
      'removed-unaware',
      'promoted-in-failure',
      're-elected',
    ],
  }),
  replicated({
    name: 'group-grows-and-shrinks',
    summary:
      'A cluster starts with three servers, grows to as many as seven and shrinks again, under load, crashes and message loss.',
    nodes: 7,
    clients: [2, 5],
    durationMs: 15_000,
    process: replica({ founders: 3 }),
    workload: memberChanges(
      { founders: 3, voters: [1, 7] },
      mix({ put: 5, get: 4 }, { thinkMs: [5, 60], burst: [8, 60] }),
    ),
    faults: [
      crashes({ everyMs: [2_000, 5_000], downMs: [100, 1_000], leader: 0.5 }),
      lossyLinks({ everyMs: [1_500, 4_000], lastMs: [500, 2_000] }),
    ],
    properties: [...safetyAndProgress, ...memberProperties],
    coverageGoals: ['members-changed', 're-elected'],
  }),
  /** A new voter may have to vote before it knows that it is one. */
  replicated({
    name: 'smallest-groups',
    summary:
      'A cluster starts with one server, and changes between one and three members while its leaders crash.',
    nodes: 7,
    clients: [2, 3],
    durationMs: 12_000,
    process: replica({ founders: 1, snapshotEvery: [4, 30], keptBehind: [0, 5] }),
    workload: withLastingLearner(
      memberChanges({ founders: 1, voters: [1, 3], everyMs: [300, 1_000] }, mix({ put: 3, get: 4 })),
    ),
    faults: [
      crashes({ everyMs: [200, 1_200], downMs: [50, 400], leader: 0.9, power: 0.3 }),
      lossyLinks({ everyMs: [1_000, 3_000], lastMs: [500, 2_000] }),
    ],
    properties: [...safetyAndProgress, ...memberProperties],
    coverageGoals: ['members-changed', 'leader-removed', 're-elected'],
  }),
  replicated({
    name: 'all-replaced-at-once',
    summary: 'One membership change replaces all three servers of a cluster, during crashes and partitions.',
    nodes: 12,
    clients: [2, 4],
    durationMs: 12_000,
    process: replica({ founders: 3 }),
    workload: memberChanges(
      { founders: 3, voters: 3, leaving: 3, everyMs: [1_000, 3_000] },
      mix({ put: 4, get: 4, cas: 1 }),
    ),
    faults: [
      crashes({ everyMs: [800, 3_000], downMs: [100, 1_000], leader: 0.6, power: 0.3 }),
      partitions({ everyMs: [1_500, 4_000], lastMs: [300, 1_500] }),
    ],
    properties: [...safetyAndProgress, ...memberProperties],
    coverageGoals: ['members-disjoint', 'leader-removed', 're-elected'],
  }),
  replicated({
    name: 'power-cuts-in-changes',
    summary: 'Leaders and followers lose their power at each step of a membership change.',
    nodes: 7,
    clients: [2, 3],
    durationMs: 10_000,
    process: replica({ founders: 3 }),
    workload: memberChanges(
      { founders: 3, voters: [3, 5], everyMs: [300, 1_000] },
      mix({ put: 4, get: 4, cas: 1 }, { thinkMs: [20, 200] }),
    ),
    faults: [crashes({ everyMs: [300, 1_000], downMs: [50, 600], aimedAtChange: 1 })],
    properties: [...safetyAndProgress, ...memberProperties],
    coverageGoals: ['crashed-in-learners-step', 'crashed-in-joint-step', 'crashed-in-final-step'],
  }),
  /**
   * Slow links and small windows hold the entry of the change back, so that it reaches no other disk.
   * Snapshots are taken all the time.
   */
  scenario({
    name: 'changes-undone',
    summary:
      'Leaders are cut off just as they begin a membership change. They restart, and must roll the uncommitted change back.',
    nodes: 7,
    clients: [2, 4],
    durationMs: 8_000,
    network: { delay: { minUs: 1_000, maxUs: 8_000, tailPpm: 0, tailMaxUs: 0 } },
    process: replica({
      founders: 3,
      batchEntries: 1,
      windowAppends: 1,
      snapshotEvery: [1, 6],
      keptBehind: [5, 50],
    }),
    workload: memberChanges(
      { founders: 3, voters: 3, everyMs: [200, 1_000] },
      mix({ put: 1 }, { thinkMs: [2, 10], mode: 'open' }),
    ),
    faults: [
      partitions({ everyMs: [500, 1_500], lastMs: [500, 1_200], kinds: { isolatedAtChange: 1 } }),
      crashes({ everyMs: [100, 500], downMs: [20, 200], power: 0.3 }),
    ],
    properties: [...safety, ...memberProperties],
    coverageGoals: ['members-changed', 'log-truncated', 're-elected'],
  }),
  /** Few writes come between the changes, because each write pushes on a change that hangs. */
  replicated({
    name: 'changes-interrupted',
    summary:
      'Servers take turns as voters and learners of a small cluster. Its leader is cut off or crashes in most changes, so that another one has to finish them.',
    nodes: [3, 5],
    clients: 2,
    durationMs: 60_000,
    healMs: healedAtOnce,
    process: replica({ founders: 2, snapshotEvery: [1, 12], keptBehind: [0, 8] }),
    workload: roleChanges([5, 50], mix({ put: 1, get: 1 }, { thinkMs: [500, 3_000] })),
    faults: [faultsInChanges],
    properties: [...safetyAndProgress, ...memberProperties],
    coverageGoals: ['members-changed', 're-elected'],
  }),
  /** Some messages take so long that a copy of a request arrives when later changes are done. */
  scenario({
    name: 'changes-asked-again',
    summary:
      'Two operators request membership changes, give up on them, and repeat outdated requests, while leaders fail.',
    nodes: 9,
    clients: 3,
    durationMs: 15_000,
    progressBoundMs: 5_000,
    healMs: { quorum: 0, all: 6_000 },
    network: { delay: { minUs: 200, maxUs: 3_000, tailPpm: 20_000, tailMaxUs: 2_000_000 } },
    process: replica({ founders: 3, snapshotEvery: [4, 30], keptBehind: [0, 5] }),
    workload: rivalChanges(
      { founders: 3, voters: [2, 4], everyMs: [50, 500] },
      mix({ put: 1 }, { thinkMs: [50, 300] }),
    ),
    faults: [
      crashes({ everyMs: [500, 2_000], downMs: [100, 2_000], leader: 0.3, aimedAtChange: 0.3 }),
      partitions({
        everyMs: [1_500, 4_000],
        lastMs: [300, 7_000],
        kinds: { split: 1, isolatedAtChange: 2, oneWay: 1 },
      }),
      pauses({ everyMs: [1_000, 3_000], lastMs: [400, 1_500], leader: 1 }),
    ],
    properties: [...safety, ...memberProperties],
    coverageGoals: ['members-changed', 'leader-removed', 're-elected'],
  }),
  replicated({
    name: 'removed-stay-up',
    summary:
      'Clients start with only the addresses of the original servers. Removed servers keep running, and report an outdated list of members.',
    nodes: 7,
    clients: 4,
    durationMs: 6_000,
    healMs: healedAtOnce,
    process: replica({ founders: 3, clientsFollow: true }),
    workload: memberChanges({ founders: 3, voters: 3 }, readerSleeperWriter),
    faults: [
      crashes({ everyMs: [1_000, 3_000], downMs: [100, 3_000], leader: 0.5, power: 0.5 }),
      partitions({ everyMs: [1_000, 3_000], lastMs: [300, 3_000] }),
      lossyLinks({ everyMs: [1_500, 4_000], lastMs: [500, 2_000] }),
    ],
    properties: [...safetyAndProgress, ...memberProperties],
    coverageGoals: ['members-changed', 'leader-removed', 'removed-unaware'],
  }),
  /** No links fail: a client that is cut off while all its servers leave has no way to find the group. */
  replicated({
    name: 'removed-go-away',
    summary:
      'Clients start with only the addresses of the original servers. One membership change replaces all of these servers, which then shut down.',
    nodes: 12,
    clients: 4,
    durationMs: 6_000,
    healMs: healedAtOnce,
    process: replica({ founders: 3, clientsFollow: true, removedEnd: true }),
    workload: memberChanges(
      { founders: 3, voters: 3, leaving: 3, everyMs: [1_000, 4_000] },
      readerSleeperWriter,
    ),
    faults: [crashes({ everyMs: [1_500, 3_000], downMs: [100, 1_000], leader: 0.6, power: 0.3 })],
    extraFaults: harmlessFaults,
    properties: [...safetyAndProgress, ...memberProperties],
    coverageGoals: ['members-disjoint', 'leader-removed', 'removed-unaware'],
  }),
];
