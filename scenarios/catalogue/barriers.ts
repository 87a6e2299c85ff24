/** Barriers of all kinds, with participants that crash, leave, come late and reset. */
import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { lossyLinks, slowLinks } from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { rounds } from '../replica/barrier-workload.ts';
import { replica } from '../replica/replica-system.ts';
import { takeOvers } from '../replica/take-over-workload.ts';
import { barrierSafety, barrierSafetyWithSessionsOf, replicated } from './standards.ts';

export const barriers: readonly Scenario[] = [
  /** Full, partial, timed and cascading barriers. */
  replicated({
    name: 'barriers-under-crashes',
    summary:
      'Clients meet at barriers of every kind. They crash, arrive late and come back, while leaders crash too.',
    nodes: 3,
    clients: [3, 7],
    durationMs: 60_000,
    process: replica({ sessionTtlMs: 10_000 }),
    workload: rounds(),
    faults: [
      clientFaults({ everyMs: [2_000, 8_000], lastMs: [500, 6_000], crash: 2, pause: 1 }),
      crashes({ everyMs: [2_000, 8_000], downMs: [200, 1_500], leader: 0.7, power: 0.3 }),
    ],
    properties: barrierSafetyWithSessionsOf(10_000_000),
    coverageGoals: [
      're-elected',
      'barrier-tripped',
      'barrier-timed-out',
      'barrier-broken-by-parent',
      'barrier-waiter-left',
      'arrival-waited',
    ],
  }),
  /** The threshold of a barrier is checked again each time that a participant joins or leaves. */
  replicated({
    name: 'barrier-churn',
    summary: 'Participants join and leave barriers that are in use, while messages are lost.',
    nodes: 3,
    clients: [4, 9],
    durationMs: 40_000,
    process: replica({ sessionTtlMs: 10_000 }),
    workload: rounds({
      kinds: ['full', 'partial', 'cascade'],
      leaveChance: 50,
      closeChance: 6,
      thinkMs: [5, 120],
      resetChance: 5,
    }),
    faults: [
      lossyLinks({ everyMs: [1_000, 4_000], lastMs: [500, 2_500], lossPpm: [50_000, 300_000] }),
      crashes({ everyMs: [3_000, 9_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: barrierSafetyWithSessionsOf(10_000_000),
    coverageGoals: [
      'barrier-tripped',
      'barrier-waiter-left',
      'barrier-emptied',
      'session-closed',
      'arrival-waited',
    ],
  }),
  /** A generation trips or breaks, and all its participants are told the same (CURATOR-318). */
  replicated({
    name: 'barrier-deadline',
    summary: 'The timeout of a barrier races with the arrival of its last participant, during failovers.',
    nodes: 3,
    clients: [2, 5],
    durationMs: 60_000,
    workload: rounds({
      kinds: ['timed', 'cascade'],
      timeoutMs: [300, 1_000],
      thinkMs: [100, 400],
      lateChance: 40,
      leaveChance: 3,
      resetChance: 25,
    }),
    faults: [
      crashes({ everyMs: [2_000, 6_000], downMs: [200, 1_500], leader: 0.8 }),
      slowLinks({ everyMs: [2_000, 6_000], lastMs: [500, 3_000], delayUs: [5_000, 60_000] }),
    ],
    properties: barrierSafety,
    coverageGoals: ['barrier-tripped', 'barrier-timed-out', 'deadline-raced-arrival', 're-elected'],
  }),
  /** A reset ends the generation that it names, or changes nothing. */
  replicated({
    name: 'barrier-resets',
    summary: 'Several clients reset a barrier at once, while other participants arrive or are released.',
    nodes: 3,
    clients: [4, 8],
    durationMs: 40_000,
    workload: rounds({ resetChance: 60, thinkMs: [5, 80], strangeChance: 15, lateChance: 3 }),
    faults: [
      partitions({ everyMs: [2_000, 6_000], lastMs: [300, 2_000] }),
      crashes({ everyMs: [4_000, 12_000], downMs: [200, 1_500], leader: 0.7 }),
    ],
    properties: barrierSafety,
    coverageGoals: ['barrier-tripped', 'barrier-reset', 'reset-came-late', 'barrier-broken-by-parent'],
  }),
  /** A participant leaves and joins in one step, so the barrier neither trips nor breaks in between. */
  replicated({
    name: 'barrier-take-overs',
    summary:
      'Clients take over the names of participants and cancel arrivals, while clients and leaders crash.',
    nodes: 3,
    clients: [3, 4],
    durationMs: 10_000,
    process: replica({ sessionTtlMs: 10_000 }),
    workload: takeOvers,
    faults: [
      clientFaults({ everyMs: [2_000, 5_000], lastMs: [300, 1_500], crash: 2, pause: 1 }),
      crashes({ everyMs: [3_000, 6_000], downMs: [200, 1_000], leader: 0.7 }),
      lossyLinks({ everyMs: [2_000, 5_000], lastMs: [500, 1_500], lossPpm: [50_000, 200_000] }),
    ],
    properties: barrierSafetyWithSessionsOf(10_000_000),
    coverageGoals: ['barrier-tripped', 'barrier-taken-over', 'arrival-withdrawn'],
  }),
];
