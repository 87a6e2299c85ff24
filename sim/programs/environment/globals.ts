/** All globals of a program. */
import { notePromise } from '../engine/queues.ts';
import { makeConsole } from '../node/console/console.ts';
import { makeFetch } from '../node/fetch/fetch.ts';
import { NoFinalization, StrongRef, WebAssembly } from '../node/language/language.ts';
import { navigatorGlobals } from '../node/navigator/navigator.ts';
import { performanceClasses, performanceOf } from '../node/performance/performance.ts';
import { addNobleHook } from '../node/crypto/noble.ts';
import { addPrismaHook } from '../node/prisma/hook.ts';
import { makeProcess } from '../node/process/process.ts';
import { makeAtomics } from '../node/threads/atomics.ts';
import { channelsOf } from '../node/threads/channels.ts';
import { webSocketClasses } from '../node/websocket/classes.ts';
import { addNotesHook } from '../notes/hook.ts';
import type { Globals, Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { seenBy } from '../program/seen-node.ts';
import { inheriting } from '../trace/ticks.ts';
import { fetchClasses } from './fetch-client.ts';
import { makeGlobalObject } from './global-object.ts';

const fetchOf = perBoot((guest) => makeFetch(guest, fetchClasses().ClientRequest));

export function makeGlobals(guest: Guest): Globals {
  const seen = seenBy(guest);
  const timers = guest.builtin('timers');
  const own: Record<string, unknown> = {
    // After a spread in the first place, the engine would make a new hidden class for each further name.
    setTimeout: timers.setTimeout,
    setInterval: timers.setInterval,
    setImmediate: timers.setImmediate,
    clearTimeout: timers.clearTimeout,
    clearInterval: timers.clearInterval,
    clearImmediate: timers.clearImmediate,
    process: makeProcess(guest),
    console: makeConsole(guest),
    performance: performanceOf(guest),
    Performance: class Performance {},
    ...performanceClasses(guest),
    Math: makeMath(guest),
    Buffer,
    Date,
    Function,
    queueMicrotask(callback: () => void): void {
      notePromise();
      queueMicrotask(inheriting(guest, callback));
    },
    WebAssembly,
    Atomics: makeAtomics(guest),
    WeakRef: StrongRef,
    FinalizationRegistry: NoFinalization,
    ...channelsOf(guest).classes,
    WebSocket: seen.major >= 22 ? webSocketClasses(guest).WebSocket : undefined,
    ...navigatorGlobals(seen),
    crypto: (guest.builtin('crypto') as { webcrypto: unknown }).webcrypto,
    fetch: function fetch(input: unknown, ...init: unknown[]): unknown {
      return (fetchOf(guest) as (...args: unknown[]) => unknown)(input, ...init);
    },
    abortAfter: (ms: number) => abortAfter(guest, ms),
  };
  const global = makeGlobalObject(own, seen);
  addNotesHook(guest, global);
  addPrismaHook(guest, global);
  addNobleHook(global);
  return Object.assign(own, { globalThis: global, global });
}

function makeMath({ ports: { random } }: Guest): object {
  const own = Object.create(Object.prototype, Object.getOwnPropertyDescriptors(Math)) as {
    random: () => number;
  };
  own.random = () => random.below(1 << 26) / 2 ** 26 + random.below(1 << 26) / 2 ** 52;
  return own;
}

function abortAfter(guest: Guest, ms: number): AbortSignal {
  const controller = new AbortController();
  const abort = (): void => {
    // Most of these signals have no listener left. A stack trace would cost more than the request.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    Error.stackTraceLimit = stackTraceLimit;
    controller.abort(reason);
  };
  guest.timer(Math.max(1, Math.trunc(ms)) * 1000, guest.bound(abort));
  return controller.signal;
}
