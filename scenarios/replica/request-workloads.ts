/**
 * Clients that follow no protocol. Each request is drawn by itself, and each of its fields from a few values:
 * mostly usual ones, sometimes one at a limit or just beyond it. All clients use the same names, so they get
 * in each other's way.
 */
import { drawExponential, oneOf, type Words } from '../../sim/random/distributions.ts';
import {
  LAST_CREATION,
  LAST_GENERATION,
  LAST_MEMBERS,
  LAST_TOKEN,
  LAST_VOTERS,
} from '../engine/author/last-read.ts';
import type { ClientPlan, PlannedOperation, Workload } from '../engine/author/scenario.ts';
import { operationsMax } from '../engine/author/workload.ts';

/** Draws a few requests. A number between two of them is a pause in microseconds. */
export type Requests = (random: Words, client: number) => readonly (object | number)[];

const second = 1_000_000;

/** Gives each request the pauses before it. */
export function planned(requests: ReturnType<Requests>, firstWaitUs: number): PlannedOperation[] {
  const operations: PlannedOperation[] = [];
  let waitUs = firstWaitUs;
  for (const op of requests) {
    if (typeof op === 'number') waitUs += op;
    else {
      operations.push({ waitUs, op });
      waitUs = 0;
    }
  }
  return operations;
}

/** @param meanMs the mean pause between two draws */
export function drawnRequests(mode: ClientPlan['mode'], meanMs: number, draw: Requests): Workload {
  return {
    draw({ client, totalUs, random }) {
      const operations: PlannedOperation[] = [];
      const most = operationsMax(totalUs);
      for (let spentUs = 0; spentUs < totalUs && operations.length < most;) {
        const waitUs = drawExponential(meanMs * 1_000, random);
        for (const operation of planned(draw(random, client), waitUs)) {
          operations.push(operation);
          spentUs += operation.waitUs;
        }
      }
      return { mode, operations };
    },
  };
}

/** One of the usual values, or one time in eight one of the odd ones. */
function mostly<T>(usual: readonly T[], odd: readonly T[], random: Words): T {
  return oneOf(random.below(8) === 0 ? odd : usual, random);
}

/** The bounds of a range, and the numbers just outside it. */
export const edges = (min: number, max: number): number[] => [min - 1, min, max, max + 1];

/** The longest names that are allowed, and those of one byte more. */
const longNames = ['n'.repeat(256), 'n'.repeat(257), `${'€'.repeat(85)}n`, `${'€'.repeat(85)}é`];

/** @param sessionTtlUs how long the sessions live, which also limits a lease */
export function anyLockRequest(sessionTtlUs: number): Requests {
  return (random) => {
    const of = {
      lock: mostly(['l0', 'l1'], longNames, random),
      holder: mostly(['h0', 'h1'], longNames, random),
    };
    const token = mostly<unknown>([LAST_TOKEN], [0, 1], random);
    const ttlUs = mostly(
      [undefined, second, 2 * second],
      edges(second, Math.min(sessionTtlUs, 60 * second)),
      random,
    );
    const waitUs = mostly([0, second / 2, 2 * second], edges(0, 600 * second), random);
    const acquire = { f: 'acquire', ...of, waitUs, ...(ttlUs !== undefined && { ttlUs }) };
    const roundTripUs = mostly([0, 1_000, 200_000], [2 * second, 100 * second], random);
    const renew = { f: 'renew', ...of, token, roundTripUs };
    const release = { f: 'release', ...of, token };
    const turn = [acquire, renew, renew, release];
    return mostly<readonly object[]>([[acquire], [renew], [release], turn, turn], [[{ f: 'close' }]], random);
  };
}

/** A barrier and its usual parent: a tree of depth three with two branches, and a barrier by itself. */
const family = [
  ['root', ''],
  ['root', ''],
  ['middle', 'root'],
  ['leaf', 'middle'],
  ['side', 'root'],
  ['alone', ''],
] as const;

/** One setting that differs from those that the other clients ask for. It may be invalid. */
function oddSetting(barrier: string, random: Words): object {
  const settings = [
    ...[0, 1, 2, 3].map((numerator) => ({ numerator })),
    ...[0, 1, 3, 1_000_000, 1_000_001].map((denominator) => ({ denominator })),
    ...[2, ...edges(1, 256)].map((minParticipants) => ({ minParticipants })),
    ...[0, ...edges(second / 10, 600 * second)].map((timeoutUs) => ({ timeoutUs })),
    ...[barrier, 'none', '', 'root'].map((parent) => ({ parent })),
  ];
  return oneOf(settings, random);
}

export const anyBarrierRequest: Requests = (random, client) => {
  const [name, parent] = oneOf(family, random);
  const barrier = random.below(30) === 0 ? oneOf(longNames, random) : name;
  const create = { f: 'createBarrier', barrier, numerator: 1, denominator: 2, timeoutUs: second / 2, parent };
  const of = { barrier, creation: LAST_CREATION };
  const member = { ...of, participant: mostly([`p${client}`], ['p0', 'p1', ...longNames], random) };
  const generation = mostly<unknown>([LAST_GENERATION], [0, 1, 2, 5, 20], random);
  const arrive = { f: 'arrive', ...member, generation };
  const enter = [create, { f: 'register', ...member }];
  const reset = { f: 'reset', ...of, generation };
  const odd = { ...create, ...oddSetting(barrier, random) };
  return mostly<readonly object[]>(
    [
      enter,
      [...enter, arrive],
      [...enter, arrive, arrive],
      [arrive],
      [reset],
      [odd],
      [{ f: 'deregister', ...member }],
    ],
    [[{ f: 'destroyBarrier', ...of }], [{ f: 'destroyBarrier', ...of }, odd], [{ f: 'close' }]],
    random,
  );
};

/** Changes of the members and transfers of the leadership, among any of so many servers. */
export function anyOperatorRequest(servers: number): Requests {
  return (random) => {
    const some = (count: number): number[] => Array.from({ length: count }, () => random.below(servers));
    const many = Array.from({ length: random.between(51, 52) }, (_, host) => host + servers);
    const voters = mostly<unknown>([LAST_VOTERS, some(3), some(random.between(1, 5))], [[], many], random);
    const learners = mostly([[], some(1)], [some(2), many], random);
    const change = { f: 'changeMembers', voters, learners, replaces: LAST_MEMBERS, withinUs: second };
    const transfer = { f: 'transfer', target: random.below(servers) };
    return [{ f: 'members' }, random.below(3) === 0 ? transfer : change];
  };
}

/**
 * A client starts a deadline, and changes its mind at about the time when the deadline passes. The leader may
 * then propose the end of a generation or a lease behind uncommitted requests that start the next one.
 */
export const secondThoughts: Requests = (random, client) => {
  const about = (lengthUs: number): number => lengthUs + random.between(0, second / 5);
  if (random.below(3) === 0) {
    const held = { lock: `l${client % 2}`, holder: 'h' };
    const acquire = { f: 'acquire', ...held, waitUs: second / 5, ttlUs: second };
    const renew = { f: 'renew', ...held, token: LAST_TOKEN, roundTripUs: 0 };
    const release = { f: 'release', ...held, token: LAST_TOKEN };
    const others = [acquire, { ...acquire, holder: 'other' }, { ...acquire, lock: 'l2' }];
    return [acquire, about(second), ...oneOf([[renew], [release, acquire], others], random)];
  }
  const barrier = `b${client}`;
  const timeoutUs = second / 5;
  const of = { barrier, creation: LAST_CREATION };
  const register = (participant: string): object => ({ f: 'register', ...of, participant });
  const arrive = (participant: string): object => ({
    f: 'arrive',
    ...of,
    participant,
    generation: LAST_GENERATION,
  });
  const reset = { f: 'reset', ...of, generation: LAST_GENERATION };
  const handOver = [{ f: 'deregister', ...of, participant: 'p0' }, second / 100, arrive('p1')];
  return [
    ...[{ f: 'createBarrier', barrier, timeoutUs }, register('p0'), register('p1'), register('p2')],
    ...[second / 5, reset, second / 5, arrive('p0'), about(timeoutUs)],
    ...oneOf([handOver, handOver, [arrive('p1'), arrive('p2')], [reset]], random),
  ];
};
