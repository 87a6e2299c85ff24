/** `Atomics` of one program. Threads wait on virtual time. */
import { AsyncResource } from 'node:async_hooks';
import { types } from 'node:util';
import { untracked } from '../../engine/queues.ts';
import { unsupported } from '../../errors/errors.ts';
import type { Guest } from '../../program/guest.ts';
import type { Reason } from './blocking.ts';
import { refuse, runOthers } from './blocking.ts';
import { wasSent } from './clone.ts';
import type { Thread, Waiter } from './thread.ts';
import { threadOf } from './thread.ts';

type Values = Int32Array<SharedArrayBuffer>;
type Outcome = 'ok' | 'not-equal' | 'timed-out';
type Place = Pick<Waiter, 'buffer' | 'offset'>;
type Read = (values: Values, at: number, ...more: unknown[]) => unknown;

const real = Atomics;
/** A thread that reads the same value this often in one event polls it. Then the others run for a moment. */
const POLLS = 1_000;
const POLL_US = 1_000;
const POLLS_MAX = 20_000 * POLLS;

export function makeAtomics(guest: Guest): object {
  const own = Object.create(Object.prototype, Object.getOwnPropertyDescriptors(real)) as object;
  return Object.assign(own, {
    wait(values: Values, at: number, value: number, ms?: unknown): Outcome {
      // The engine checks the arguments, and compares.
      if (real.wait(values, at, value, 0) === 'not-equal') return 'not-equal';
      return wait(threadOf(guest), placeOf(values, at), durationOf(ms));
    },
    waitAsync(values: Values, at: number, value: number, ms?: unknown): object {
      const outcome = real.wait(values, at, value, 0);
      if (outcome === 'not-equal' || durationOf(ms) === 0) return { async: false, value: outcome };
      return { async: true, value: waitAsync(threadOf(guest), placeOf(values, at), durationOf(ms)) };
    },
    notify(values: Values, at: number, count: unknown = Infinity): number {
      real.notify(values, at, 0);
      return notify(threadOf(guest), placeOf(values, at), Math.max(0, Math.trunc(Number(count)) || 0));
    },
    load: polled(guest, real.load as Read),
    compareExchange: polled(guest, real.compareExchange as Read),
  });
}

function placeOf({ buffer, byteOffset, BYTES_PER_ELEMENT }: Values, at: number): Place {
  return { buffer, offset: byteOffset + (Math.trunc(at) || 0) * BYTES_PER_ELEMENT };
}

/** @returns microseconds */
function durationOf(ms: unknown): number {
  return Number.isNaN(Number(ms)) ? Infinity : Math.ceil(Math.max(0, Number(ms)) * 1000);
}

function isShared({ process }: Thread, buffer: SharedArrayBuffer): boolean {
  return process.all.size > 1 && wasSent(buffer);
}

function wait(thread: Thread, place: Place, us: number): Outcome {
  const { guest, process } = thread;
  if (us === 0 || !isShared(thread, place.buffer)) {
    // Programs also use it to sleep.
    if (us === Infinity && wasSent(place.buffer)) refuse(thread, 'Atomics.wait', 'nobody');
    if (us === Infinity) throw unsupported('Atomics.wait without a timeout', 'No other thread could end it.');
    guest.spend(us);
    return 'timed-out';
  }
  const untilUs = guest.clockUs + us;
  const wake = (by: Thread): void => void (thread.blockedUntilUs = by.guest.clockUs);
  const waiter = { thread, ...place, untilUs, wake };
  process.waiters.add(waiter);
  const reason = block(thread, untilUs);
  if (!process.waiters.delete(waiter)) return 'ok';
  return reason === null ? 'timed-out' : refuse(thread, 'Atomics.wait', reason);
}

function block(thread: Thread, untilUs: number): Reason | null {
  const { guest } = thread;
  thread.blockedUntilUs = untilUs;
  try {
    const reason = runOthers(thread);
    if (thread.blockedUntilUs < Infinity) guest.spend(Math.max(0, thread.blockedUntilUs - guest.clockUs));
    return reason;
  } finally {
    thread.blockedUntilUs = null;
  }
}

/** As on Node, the program does not keep running for it. */
function waitAsync(thread: Thread, place: Place, us: number): Promise<Outcome> {
  const { guest, process } = thread;
  const { promise, settle } = untracked(newOutcome);
  const waiter: Waiter = {
    thread,
    ...place,
    untilUs: guest.clockUs + us,
    wake(by) {
      alarm?.cancel();
      by.signal(thread, () => settle('ok'));
    },
  };
  const timedOut = (): void => void (process.waiters.delete(waiter) && settle('timed-out'));
  const alarm = us === Infinity ? null : guest.timer(us, timedOut);
  process.waiters.add(waiter);
  return promise;
}

/**
 * A promise that calls the callbacks of `then` itself. It settles in a callback of its own, so the order is
 * the same. But a thread can then go on while the promises of the engine wait (`queues.ts`), as those of
 * pino's transports must.
 */
function newOutcome(): { readonly promise: Promise<Outcome>; readonly settle: (outcome: Outcome) => void } {
  let resolve!: (outcome: Outcome) => void;
  const promise = new Promise<Outcome>((given) => (resolve = given));
  let listeners: ((outcome: Outcome) => void)[] | null = [];
  const then = (fulfilled?: unknown, rejected?: unknown): Promise<unknown> => {
    if (listeners === null || typeof fulfilled !== 'function')
      return Promise.prototype.then.call(promise, fulfilled as never, rejected as never);
    const call = (outcome: Outcome): unknown => (fulfilled as (outcome: Outcome) => unknown)(outcome);
    const listen = (done: (value: unknown) => void, failed: (error: unknown) => void): void => {
      const context = new AsyncResource('PROMISE');
      listeners!.push((outcome) => {
        try {
          const value = context.runInAsyncScope(call, undefined, outcome);
          untracked(() => done(value));
        } catch (error) {
          failed(error);
        }
      });
    };
    return untracked(() => new Promise(listen));
  };
  Object.defineProperty(promise, 'then', { value: then, writable: true, configurable: true });
  const settle = (outcome: Outcome): void => {
    const own = listeners!;
    listeners = null;
    // Without a listener, the program may `await` it, which does not call `then`.
    if (own.length === 0) return resolve(outcome);
    untracked(() => resolve(outcome));
    for (const listener of own) listener(outcome);
  };
  return { promise, settle };
}

function notify(thread: Thread, { buffer, offset }: Place, count: number): number {
  const { waiters } = thread.process;
  const isHere = (one: Waiter): boolean =>
    one.offset === offset && one.untilUs >= thread.guest.clockUs && isSameMemory(one.buffer, buffer, offset);
  const woken = types.isSharedArrayBuffer(buffer) ? [...waiters].filter(isHere).slice(0, count) : [];
  for (const waiter of woken) {
    waiters.delete(waiter);
    waiter.wake(thread);
  }
  return woken.length;
}

/**
 * Each thread has its own object for the same memory. Only a write shows that. No thread can see it, because
 * one runs at a time.
 */
function isSameMemory(one: SharedArrayBuffer, other: SharedArrayBuffer, offset: number): boolean {
  if (one === other) return true;
  const [written, read] = [new Uint8Array(one, offset, 1), new Uint8Array(other, offset, 1)];
  const before = read[0];
  written[0]! ^= 1;
  const isSame = read[0] !== before;
  written[0]! ^= 1;
  return isSame;
}

/** A loop that polls shared memory would never end, unless the other threads get turns. */
function polled(guest: Guest, read: Read): Read {
  let last = { at: -1, value: null as unknown, eventUs: -1 };
  let polls = 0;
  return (values, at, expected, replacement) => {
    const value = read(values, at, expected, replacement);
    if (!wasSent(values.buffer)) return value;
    const eventUs = guest.ports.clock.monotonicUs();
    if (at !== last.at || value !== last.value || eventUs !== last.eventUs) {
      last = { at, value, eventUs };
      polls = 0;
    }
    polls += 1;
    if (polls % POLLS !== 0) return value;
    const thread = threadOf(guest);
    const reason = block(thread, guest.clockUs + POLL_US);
    return polls < POLLS_MAX ? value : refuse(thread, 'A loop that polls shared memory', reason ?? 'endless');
  };
}
