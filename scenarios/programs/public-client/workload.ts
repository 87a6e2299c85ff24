/** The steps of the clients' program (program/), with their random arguments. Steps overlap. */
import { oneOf } from '../../../sim/random/distributions.ts';
import type { Workload } from '../../engine/author/scenario.ts';
import { calls, type CallContext, type CallFields } from '../services/clients/calls.ts';

/** These hosts keep a client for long enough to lose its session, and to hear of that. */
const isLongLived = (client: number): boolean => client % 2 === 1;

const pick = <T>({ random }: CallContext, ...values: readonly T[]): T => oneOf(values, random);

const writeOf = (call: CallContext): CallFields => ({
  key: pick(call, 'keys/a', 'keys/a', 'keys/b', `workers/${call.client}`),
  method: pick(call, 'put', 'put', 'cas', 'cas', 'delete'),
  ephemeral: pick(call, true, false),
});

/** A round trip takes a few milliseconds, so a short time makes the cancel race with the answer. */
const cancelOf = (call: CallContext): number | null =>
  pick(call, null, null, null, null, call.random.below(8), call.random.between(1, 1_500));

const turnOf = (call: CallContext): CallFields => ({
  ttlMs: pick(call, 1_000, 1_000, 2_000, 4_000),
  cancelAfterMs: cancelOf(call),
  write: writeOf(call),
});

const readingOf = (call: CallContext): CallFields => ({
  lastMs: pick(
    call,
    call.random.below(10),
    call.random.between(500, 4_000),
    call.random.between(4_000, 14_000),
  ),
  endsBy: pick(call, 'close', 'signal', 'break'),
  isSlow: pick(call, true, false, false),
});

const patientTurn = (call: CallContext, fields: CallFields): CallFields => ({
  ttlMs: null,
  cancelAfterMs: null,
  write: writeOf(call),
  waitMs: 20_000,
  stopMs: 0,
  style: 'plain',
  ...fields,
});

/** The leader passes over a waiter only if its turn comes some seconds after its client has fallen silent. */
const slowLine = (call: CallContext): CallFields => ({
  turns: [0, 1, 2, 3].map(() =>
    patientTurn(call, { lock: `line-${call.client}`, ttlMs: 2_000, workMs: 1_800 }),
  ),
});

/** Waiters cancel at about the moment of their grant. If one keeps the lock, its lease lasts long. */
const raceForGrant = (call: CallContext): CallFields => {
  const lock = call.unique();
  const cancels = [null, call.random.between(6, 16), call.random.between(10, 22)];
  return { turns: cancels.map((cancelAfterMs) => patientTurn(call, { lock, workMs: 0, cancelAfterMs })) };
};

/** Nobody has the lock, so a request that arrives is granted, also if its response is lost. */
const singleTry = (call: CallContext): CallFields => ({
  turns: [patientTurn(call, { lock: call.unique(), waitMs: 0, workMs: 0 })],
});

/** It is cancelled at about the time when the session opens. The lock is a neighbour's, and mostly held. */
const firstTurn = (call: CallContext): CallFields =>
  patientTurn(call, {
    lock: `desk-${(call.client + 1) % call.clients}`,
    workMs: 0,
    cancelAfterMs: call.random.between(1, 15),
  });

const steps: { readonly [name: string]: (call: CallContext) => CallFields } = {
  write: writeOf,
  count: () => ({}),
  lock(call) {
    // Nobody else wants a client's own lock, so most faults find that client at work.
    const isOwn = pick(call, true, false);
    const style = pick(call, 'plain', 'plain', 'stubborn', 'throwing', 'reentrant', 'silent');
    return {
      ...turnOf(call),
      ...(isOwn && pick(call, true, false) && { ttlMs: style === 'reentrant' ? 8_000 : null }),
      lock: isOwn ? `desk-${call.client}` : 'door',
      waitMs: pick(call, 0, 300, 2_000, 10_000, 20_000),
      stopMs: pick(call, 0, 100, 700),
      workMs: call.random.below(isOwn ? 7_000 : 700),
      style,
    };
  },
  queueUp: (call) => pick(call, slowLine, raceForGrant, raceForGrant, singleTry, singleTry)(call),
  lead: (call) => ({ ...turnOf(call), lock: 'election', workMs: call.random.below(1_500) }),
  watch: (call) => ({
    ...readingOf(call),
    subject: pick<object>(call, { prefix: 'keys/' }, { prefix: '' }, { key: 'keys/a' }, { lock: 'door' }),
    listsFirst: pick(call, true, false),
  }),
  observe: (call) => ({ ...readingOf(call), lock: 'election' }),
  meet: (call) => ({
    participant: `worker-${call.client}`,
    arrivals: [0, 1, 2].map(() => pick(call, null, null, call.random.below(8), call.random.between(1, 400))),
    deregisters: pick(call, true, true, false),
  }),
  end: (call) => ({
    ageMs: isLongLived(call.client) ? 25_000 : 2_500,
    method: pick(call, 'close', 'leave'),
    waitMs: pick(call, 300, 10_000),
    firstTurn: firstTurn(call),
    write: writeOf(call),
  }),
};

export function workload(perSecond: number): Workload {
  const numbered = Object.entries(steps).map(([name, draw]) => [
    name,
    (call: CallContext) => ({ number: call.calls * 10 + call.client, ...draw(call) }),
  ]);
  const weights = { write: 4, count: 1, lock: 6, queueUp: 5, lead: 2, watch: 2, observe: 1, meet: 3, end: 3 };
  return calls(Object.fromEntries(numbered), { perSecond, weights });
}
