/**
 * The run that `stormglass consensus` shows: real replicas and clients, with operations and faults at fixed
 * times. The seed decides the rest: who wins an election, how long a message takes, which messages are lost.
 */
import { holderPause } from '../../../sim/faults/nemesis/clients.ts';
import { leaderCrash, outage } from '../../../sim/faults/nemesis/crashes.ts';
import type { Nemesis } from '../../../sim/faults/faults.ts';
import { selected } from '../../../sim/faults/targets.ts';
import { coordinationSafety } from '../../catalogue/standards.ts';
import { scenario } from '../../engine/author/define.ts';
import { LAST_CREATION, LAST_GENERATION, LAST_TOKEN } from '../../engine/author/last-read.ts';
import { replica } from '../../replica/replica-system.ts';
import type { ClientPlan, PlannedOperation, Scenario } from '../../engine/author/scenario.ts';
import type { CoverageGoal } from '../../engine/author/coverage-goal.ts';

/** Start of each chapter, in ms of virtual time. */
export const cues = {
  election: 0,
  replication: 1_500,
  failover: 3_000,
  snapshot: 6_500,
  lock: 15_000,
  barriers: 24_000,
  conflicts: 33_000,
  end: 38_000,
} as const;

type Cue = readonly [atMs: number, op: object];

/**
 * Converts operations with absolute times to an open loop, in which each wait counts from the previous
 * invocation.
 */
function planOf(cues_: readonly Cue[]): ClientPlan {
  let beforeMs = 0;
  const operations = cues_.map(([atMs, op]): PlannedOperation => {
    const waitUs = Math.max(0, atMs - beforeMs) * 1_000;
    beforeMs = atMs;
    return { waitUs, op };
  });
  return { mode: 'open', operations };
}

const forge = { lock: 'forge', holder: 'work', token: LAST_TOKEN };
const guard = { lock: 'forge', token: LAST_TOKEN };
const acquire = (waitUs: number): object => ({
  f: 'acquire',
  lock: 'forge',
  holder: 'work',
  waitUs,
  ttlUs: 2_000_000,
});

function put(key: string, value: number | string): object {
  return { f: 'put', key, value };
}

/** The barriers, and the times at which client `i` arrives. */
function atBarriers(i: number): readonly Cue[] {
  const { barriers } = cues;
  const create = [
    { f: 'createBarrier', barrier: 'full' },
    { f: 'createBarrier', barrier: 'partial', numerator: 3, denominator: 4 },
    { f: 'createBarrier', barrier: 'timed', timeoutUs: 1_000_000 },
    { f: 'createBarrier', barrier: 'above' },
    { f: 'createBarrier', barrier: 'below', parent: 'above' },
  ];
  const own = (barrier: string): object => ({ barrier, creation: LAST_CREATION, participant: `c${i}` });
  const arrive = (barrier: string): object => ({ f: 'arrive', ...own(barrier), generation: LAST_GENERATION });
  const tree = i < 2 ? 'below' : 'above';
  return [
    ...create.map((op, n): Cue => [barriers - 1_200 + 60 * n, op]),
    ...['full', 'partial', 'timed', tree].map((barrier, n): Cue => [
      barriers - 500 + 60 * n,
      { f: 'register', ...own(barrier) },
    ]),
    [barriers + 600 + 300 * i, arrive('full')],
    // The last client skips the partial and the timed barrier.
    ...(i < 3
      ? [
          [barriers + 2_300 + 300 * i, arrive('partial')] as Cue,
          [barriers + 4_300 + 100 * i, arrive('timed')] as Cue,
        ]
      : []),
    // Clients of the lower barrier arrive first, and wait for those of the upper one.
    [barriers + 6_300 + (i < 2 ? 0 : 600) + 200 * (i % 2), arrive(tree)],
  ];
}

function inConflict(i: number): readonly Cue[] {
  if (i < 2) return [];
  // Clocks drift by up to 1 %, so this is early enough even for the fastest clock.
  const at = cues.conflicts + 700 + (i - 2) * 40;
  const write = (key: string, value: number | string): object => ({
    f: 'putSiblings',
    key,
    actor: `c${i}`,
    value,
  });
  return [
    [at, write('lww:', `by c${i}`)],
    [at + 600, write('max:', i * 10)],
    [at + 1_200, write('app:', `by c${i}`)],
    [at + 1_800, write('reject:', `by c${i}`)],
  ];
}

function plans(): readonly ClientPlan[] {
  const zombie: Cue[] = [
    [1_600, put('greeting', 'hello')],
    [cues.lock + 100, acquire(0)],
    [cues.lock + 500, { ...put('anvil', 'by c0'), guard }],
    // The client is paused before this time, and writes when it resumes.
    [cues.lock + 5_900, { ...put('anvil', 'by c0, who slept'), guard }],
  ];
  const renew = { f: 'renew', ...forge, roundTripUs: 0 };
  const successor: Cue[] = [
    [2_200, put('greeting', 'hello again')],
    [3_200, put('while', 'the leader is gone')],
    [cues.lock + 700, acquire(10_000_000)],
    [cues.lock + 3_000, { ...put('anvil', 'by c1'), guard }],
    [cues.lock + 3_600, renew],
    [cues.lock + 4_800, renew],
    [cues.lock + 6_200, renew],
    [cues.lock + 7_400, { f: 'release', ...forge }],
  ];
  const busy: Cue[] = Array.from({ length: 60 }, (_, n): Cue => [
    cues.snapshot + 600 + 60 * n,
    put(`k${n % 8}`, n),
  ]);
  return [zombie, successor, busy, [] as Cue[]].map((own, i) =>
    planOf([...own, ...atBarriers(i), ...inConflict(i)]),
  );
}

const faults: Nemesis = {
  faults: [leaderCrash, outage, holderPause],
  drawEpisodes: () => [
    {
      fault: leaderCrash.id,
      when: { atUs: cues.failover * 1_000 },
      durationUs: 2_000_000,
      target: selected('leader'),
      args: {},
    },
    {
      fault: outage.id,
      when: { atUs: (cues.snapshot + 300) * 1_000 },
      durationUs: 6_000_000,
      target: selected('follower'),
      args: {},
    },
    {
      fault: holderPause.id,
      when: { atUs: (cues.lock + 1_000) * 1_000 },
      durationUs: 5_000_000,
      target: selected('lock-holder'),
      args: {},
    },
  ],
};

export function demonstration(listeners: readonly CoverageGoal[]): Scenario {
  return scenario({
    name: 'demonstration',
    summary:
      'An election, a failover, a snapshot, a zombie at a lock, barriers and conflicts: the timeline that `consensus` prints.',
    nodes: 3,
    clients: 4,
    durationMs: cues.end,
    process: replica({
      batchEntries: 64,
      windowAppends: 16,
      snapshotEvery: 20,
      keptBehind: 4,
      pendingProposals: 128,
      uncompactedEntries: 10_000,
      batchBytes: 262_144,
      windowBytes: 1_048_576,
      uncommittedBytes: 16_777_216,
      chunkBytes: 65_536,
      readsAt: 'leader',
    }),
    workload: { draw: ({ client }) => plans()[client]! },
    faults: [faults],
    properties: coordinationSafety,
    coverageGoals: listeners,
  });
}
