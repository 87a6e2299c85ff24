/** The load of odd clients: requests that must be refused, between unusual ones that must work. */
import { oneOf, type Words } from '../../../sim/random/distributions.ts';
import { LAST_CONTEXT, LAST_CREATION, LAST_GENERATION, LAST_TOKEN } from '../../engine/author/last-read.ts';
import type { Workload } from '../../engine/author/scenario.ts';
import type { Requests } from '../request-workloads.ts';
import type { OddOperation } from './odd-client.ts';
import { oddRequests } from './odd-requests.ts';

/** UTF-8 cannot encode half of a surrogate pair, but a JavaScript string may hold one. */
const keys = ['k0', 'é', 'éa', '\ud800', '\udc00x'];
/** The encodings of integers differ by sign, and from 33 bits on. */
const values = [0, -7, 2 ** 32, Number.MAX_SAFE_INTEGER, -Number.MAX_SAFE_INTEGER, '', 'x\udbff'];
const listenUs = 2_000_000;

function oddRequest(random: Words): OddOperation {
  const [request, { error }] = oneOf(Object.entries(oddRequests), random);
  return { f: 'odd', request, error };
}

function registerRequests(random: Words): readonly object[] {
  const key = oneOf(keys, random);
  const write = oneOf(
    [
      { f: 'put', key, value: oneOf(values, random) },
      { f: 'delete', key },
    ],
    random,
  );
  return [write, { f: 'get', key }];
}

/** The function `max` cannot merge a text with a number. */
function siblingRequests(random: Words, client: number): ReturnType<Requests> {
  const key = oneOf(['app:0', 'max:0'], random);
  const write = { key, actor: `c${client}`, value: oneOf(values, random) };
  const compare = { f: 'casSiblings', ...write, context: LAST_CONTEXT };
  return [{ f: 'getSiblings', key }, 20_000, oneOf([{ f: 'putSiblings', ...write }, compare], random)];
}

function lockRequests(random: Words, client: number): ReturnType<Requests> {
  const held = { lock: 'l0', holder: `h${client}` };
  const guard = { lock: 'l0', token: LAST_TOKEN, group: 0 };
  const acquire = { f: 'acquire', ...held, waitUs: 300_000, ttlUs: 1_000_000 };
  const work = [
    { f: 'put', key: 'k1', value: random.below(1_000_000), guard },
    { f: 'release', ...held, token: LAST_TOKEN },
  ];
  const listener = oneOf(
    [
      { f: 'observe', lock: 'l0' },
      { f: 'watch', subject: { lock: 'l0' } },
    ],
    random,
  );
  const pause = [{ f: 'pauseListening' }, random.below(200_000), { f: 'resumeListening' }];
  return [{ ...listener, waitUs: listenUs }, 20_000, acquire, ...pause, ...work];
}

export const anyOddRequest: Requests = (random, client) => {
  const chance = random.below(100);
  if (chance < 45) return [oddRequest(random)];
  if (chance < 60) return registerRequests(random);
  if (chance < 75) return siblingRequests(random, client);
  if (chance < 83) return lockRequests(random, client);
  if (chance < 88) return [{ f: 'comeBackTo', server: random.below(3) }];
  if (chance < 95) return [{ f: 'inspectClient' }];
  if (chance < 96) return [{ f: 'raiseTokens', by: oneOf([1, 2 ** 32], random) }];
  return oneOf(
    [[{ f: 'close' }], [{ f: 'setLimits', keys: random.between(100, 200) }, 20_000, { f: 'limits' }]],
    random,
  );
};

/** Adds a query of the barriers to each draw. At times the client takes a participant over before it. */
export function withBarrierQueries(requests: Requests): Requests {
  return (random, client) => {
    const of = { barrier: oneOf(['root', 'middle', 'alone'], random), creation: LAST_CREATION };
    const missing = { f: 'missing', ...of, generation: oneOf([LAST_GENERATION, 1, 2, 9], random) };
    const listing = { f: 'barriers', ...(random.below(3) === 0 && { after: random.below(50) }) };
    const takeOver =
      random.below(4) === 0 ? [{ f: 'takeOver', ...of, participant: `p${random.below(4)}` }] : [];
    return [...requests(random, client), ...takeOver, oneOf([listing, missing], random)];
  };
}

/** More waits than the window of a session holds, for a lock that the same client holds. */
export const manyWaits: Requests = (random) =>
  Array.from({ length: 118 }, (_, holder) => ({
    f: 'acquire',
    lock: 'crowded',
    holder: `w${holder}`,
    waitUs: random.between(500_000, 900_000),
    ttlUs: 1_000_000,
  }));

/** Each change of the members says where they are, as on real hosts. */
export function withAddresses(workload: Workload): Workload {
  return {
    draw(context) {
      const plan = workload.draw(context);
      const operations = plan.operations.map((planned, at) => {
        const op = planned.op as { readonly f: string };
        return op.f === 'changeMembers' ? { ...planned, op: { ...op, hosts: `café-${at}` } } : planned;
      });
      return { ...plan, operations };
    },
  };
}

const hasty = { lock: 'l0', holder: 'hasty' };

/**
 * A holder that does not wait for responses. When its release comes, the leader must work out from entries
 * that it has not applied whether the lock will be free, and who will be next.
 */
export const hastyHolder: Requests = (random) => {
  const acquire = { f: 'acquire', ...hasty, waitUs: 0, ttlUs: 10_000_000 };
  const release = { f: 'release', ...hasty, token: LAST_TOKEN };
  const renew = { f: 'renew', ...hasty, token: LAST_TOKEN, roundTripUs: 0 };
  const before = oneOf([renew, { ...release, token: 1 }, { f: 'cancel', number: 1 }], random);
  // The first acquire of the run stays, so the lock is mostly held for longer than a waiter may be silent.
  const freeing = random.below(10) === 0 ? [release, 100_000, acquire] : [];
  return [acquire, 1_000, before, 1_000, release, 1_000, ...freeing];
};

/** It pauses first, so that the hasty holder gets the lock. */
export const patientWaiter: Requests = (_, client) => [
  500_000,
  { f: 'acquire', lock: hasty.lock, holder: `h${client}`, waitUs: 20_000_000, ttlUs: 1_000_000 },
  { f: 'release', lock: hasty.lock, holder: `h${client}`, token: LAST_TOKEN },
];

/** Waits behind a holder of its own. If the client then crashes, its group may sleep with a silent waiter. */
export const waiterBehindItself: Requests = (random) =>
  ['first', 'second'].map((name) => ({
    f: 'acquire',
    lock: 'l0',
    holder: `${name}-${random.below(1_000)}`,
    waitUs: 10_000_000,
  }));
