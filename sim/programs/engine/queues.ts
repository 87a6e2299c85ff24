/**
 * All programs share the real thread's queues of ticks and promises. While one thread is blocked, others run
 * inside its callback, and must not run what it has queued. Ticks can be set aside. Promises cannot: if the
 * blocked thread may have some, or is inside one, the promises of all threads wait until its callback is
 * over.
 */
import { AsyncResource } from 'node:async_hooks';
import process from 'node:process';
import { promiseHooks } from 'node:v8';
import type { Guest } from '../program/guest.ts';
import { trackResource, untrackResource } from '../program/leaks.ts';
import { keepingContexts } from './async-contexts.ts';
import { drain, drainInstead, drainsDone, isDrainReplaced } from './drain.ts';
import { internals } from './internals.ts';

interface Tick {
  readonly callback: (...args: unknown[]) => void;
  readonly args: unknown[] | undefined;
}
/** Node's `FixedQueue`. */
interface TickQueue {
  push(tick: Tick): void;
  shift(): Tick | null;
}

/** How often promises were made or settled. Each time may have queued a callback. */
let uses = 0;
/** The number of drains that had ended at the last use. */
let usedAfter = -1;
let tickQueue: TickQueue | undefined;

export function notePromise(): void {
  uses += 1;
  usedAfter = drainsDone();
}

export function promiseUses(): number {
  return uses;
}

/** Runs code whose promises do no harm if their callbacks run late, or as another thread. */
export function untracked<T>(work: () => T): T {
  const before = [uses, usedAfter] as const;
  try {
    return work();
  } finally {
    [uses, usedAfter] = before;
  }
}

/** Notes all promises until the program ends. That slows them down, so only processes with threads do it. */
export function watchPromises(guest: Guest): void {
  const left = { close: promiseHooks.createHook({ init: notePromise, settled: notePromise }) as () => void };
  trackResource(guest, left);
  guest.life.atEnd(() => {
    untrackResource(guest, left);
    left.close();
  });
  // Earlier ones of this callback are unknown.
  notePromise();
}

/**
 * Whether the promises of other threads can run inside the current callback.
 * @param isExiting the current program ends, so its own promises may run early
 */
export function canRunPromises(isExiting = false): boolean {
  if (isDrainReplaced() || (usedAfter === drainsDone() && !isExiting)) return false;
  const { runMicrotasks } = internals().internalBinding('task_queue') as { runMicrotasks(): void };
  let hasRun = false;
  untracked(() => {
    void Promise.resolve().then(() => (hasRun = true));
    // The engine does nothing if it is inside a promise.
    runMicrotasks();
  });
  return hasRun;
}

/** Runs other threads with their ticks and promises. Ask `canRunPromises` first. */
export function withPromises(work: () => void): void {
  const queue = ticks();
  const aside: Tick[] = [];
  for (let tick = queue.shift(); tick !== null; tick = queue.shift()) aside.push(tick);
  try {
    drain();
    work();
  } finally {
    // Node only looks at its queue after a call of `nextTick`.
    process.nextTick(() => {});
    for (const tick of aside) queue.push(tick);
  }
}

/** Runs other threads with their ticks only. */
export function withoutPromises(work: () => void): void {
  const queue = ticks();
  const { push } = queue;
  const own: (() => void)[] = [];
  queue.push = ({ callback, args = [] }) => {
    const context = new AsyncResource('TickObject');
    own.push(() => context.runInAsyncScope(callback, undefined, ...args));
  };
  const runTicks = (): void => {
    for (let tick = own.shift(); tick !== undefined; tick = own.shift())
      keepingContexts(tick, (error) => process.emit('uncaughtException', error as Error));
  };
  try {
    drainInstead(runTicks, work);
  } finally {
    queue.push = push;
  }
}

/** Node does not export its queue. It shows as `this` when a tick is added. */
function ticks(): TickQueue {
  if (tickQueue !== undefined) return tickQueue;
  const { prototype } = internals().require('internal/fixed_queue') as { prototype: TickQueue };
  const { push } = prototype;
  const found = (queue: TickQueue): void => void (tickQueue = queue);
  prototype.push = function () {
    found(this);
  };
  process.nextTick(() => {});
  prototype.push = push;
  return tickQueue!;
}
