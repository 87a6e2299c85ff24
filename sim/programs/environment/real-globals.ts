/**
 * A program can reach globals of the thread that it was not given (`Function('return this')()`,
 * `date.constructor`, a library's cached `setTimeout`). So the thread's clock, random numbers and timers
 * check which program's event is being handled, and act as that program's. Outside of events they work
 * normally. Real sockets, servers and processes are refused during events, so that nothing leaves the
 * simulated world unnoticed.
 */
import childProcess from 'node:child_process';
import dgram from 'node:dgram';
import net from 'node:net';
import util from 'node:util';
import v8 from 'node:v8';
import { interceptCallSites } from '../engine/call-sites.ts';
import { minimatch } from '../engine/private-parts.ts';
import { shareShapesOfStreams } from '../engine/shapes.ts';
import { interceptErrorNumbers } from '../engine/uv-errors.ts';
import { internalError } from '../errors/simulator-errors.ts';
import { isWatching, watchedParse } from '../load/watched.ts';
import { watchDefinitions } from '../monkey-patches/definitions.ts';
import { watchSharedObjects } from '../monkey-patches/monkey-patches.ts';
import { hideMembers } from '../names/hide.ts';
import { interceptBuffers } from '../node/buffer/buffer.ts';
import { interceptKeyExport } from '../node/crypto/encrypted-key.ts';
import { interceptFiles } from '../node/fetch/files.ts';
import { interceptForms } from '../node/fetch/form-data.ts';
import { reuseLargeBuffers } from '../node/fs/large-buffers.ts';
import { interceptLocale } from '../node/intl/locale.ts';
import { completeUdp } from '../node/dgram/datagrams.ts';
import { completeLookups } from '../node/dns/queries.ts';
import { completeTcp } from '../node/net/sockets.ts';
import { interceptPerformance } from '../node/performance/perf-hooks.ts';
import { classNames } from '../node/performance/user-timing.ts';
import { interceptProcess } from '../node/process/real-process.ts';
import { interceptClock } from '../node/time/real-clock.ts';
import { interceptObjectUrls } from '../node/url/object-urls.ts';
import { deprecateIn } from '../node/util/deprecate.ts';
import { interceptZlib } from '../node/zlib/zlib.ts';
import { currentGuest } from '../program/current.ts';
import type { AnyFunction, Holder } from '../program/intercept.ts';
import { adaptArguments, intercept, interceptProperty } from '../program/intercept.ts';
import { behindProxy, withoutProxies } from '../program/watch-proxies.ts';
import { sharedObjects } from './shared-objects.ts';

/** Objects that belong to the program's environment. */
const ownGlobals = [
  ...['process', 'console', 'performance', 'Performance', 'crypto', 'Atomics', 'WebAssembly'],
  ...classNames,
  ...['WeakRef', 'FinalizationRegistry', 'MessageChannel', 'BroadcastChannel', 'MessagePort'],
];

let isInstalled = false;

/** Once for each thread, before its first program. */
export function interceptRealGlobals(): void {
  if (isInstalled) return;
  isInstalled = true;
  // Node's private modules cannot be reached for the first time during an event. And this one draws random
  // numbers when it loads.
  minimatch();
  interceptClock();
  interceptPerformance();
  interceptLocale();
  const global = globalThis as unknown as Holder;
  for (const name of [
    ...['setTimeout', 'setInterval', 'setImmediate'],
    ...['clearTimeout', 'clearInterval', 'clearImmediate', 'fetch'],
  ]) {
    intercept(global, name, ({ globals }) => globals[name] as AnyFunction);
  }
  // Node replaces these when they are first read.
  for (const name of classNames) void global[name];
  for (const name of ownGlobals) interceptProperty(global, name);
  interceptZlib();
  intercept(Math as unknown as Holder, 'random', ({ globals }) => (globals['Math'] as Math).random);
  interceptFiles();
  interceptForms();
  interceptObjectUrls();
  intercept(util as unknown as Holder, 'deprecate', ({ globals }) => deprecateIn(globals) as AnyFunction);
  intercept(JSON as unknown as Holder, 'parse', (_, parse) => watchedParse(parse));
  intercept(
    AbortSignal as unknown as Holder,
    'timeout',
    ({ globals }) => globals['abortAfter'] as AnyFunction,
  );
  hideProxiesOfWatchers();
  reuseLargeBuffers();
  interceptBuffers();
  interceptProcess();
  interceptErrorNumbers();
  interceptCallSites();
  interceptKeyExport();
  refuse(net.Socket.prototype, 'connect', 'a real socket');
  refuse(net.Server.prototype, 'listen', 'a real server');
  refuse(dgram.Socket.prototype, 'bind', 'a real UDP socket');
  refuse(childProcess.ChildProcess.prototype, 'spawn', 'a real process');
  shareShapesOfStreams();
  completeTcp();
  completeUdp();
  completeLookups();
  hideMembers();
  // Last, because programs find all of the above when they start.
  const shared = sharedObjects();
  watchDefinitions(shared, () => currentGuest() !== null);
  watchSharedObjects(shared);
}

/** Messages to threads go through `structuredClone`. `v8.serialize` uses `writeValue`. */
function hideProxiesOfWatchers(): void {
  const adaptFirst = (holder: object, name: string, change: (value: unknown) => unknown): void =>
    adaptArguments(holder as Holder, name, (args) =>
      isWatching() && args.length > 0 ? args.with(0, change(args[0])) : args,
    );
  adaptFirst(globalThis, 'structuredClone', withoutProxies);
  adaptFirst(v8.Serializer.prototype, 'writeValue', withoutProxies);
  adaptFirst(util.types, 'isProxy', behindProxy);
}

function refuse(prototype: object, name: string, what: string): void {
  const holder = prototype as Holder;
  const real = holder[name] as AnyFunction;
  holder[name] = function (this: unknown, ...args: unknown[]): unknown {
    const guest = currentGuest();
    if (guest === null) return Reflect.apply(real, this, args);
    const error = internalError(
      `${guest.program.name} found a way around the simulated modules, and tried to use ${what}`,
    );
    guest.cannotRun(error);
    throw error;
  };
}
