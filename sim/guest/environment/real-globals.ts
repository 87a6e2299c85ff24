/**
 * A program can reach globals of the thread that it was not given (`Function('return this')()`, `date.constructor`, a library's
 * cached `setTimeout`). So the thread's clock, random numbers and timers check which program's event is being handled, and act as
 * that program's. Outside of events they work normally. Real sockets, servers and processes are refused during events, so that
 * nothing leaves the simulated world unnoticed.
 */
import childProcess from 'node:child_process';
import dgram from 'node:dgram';
import net from 'node:net';
import process from 'node:process';
import util from 'node:util';
import { interceptCallSites } from '../engine/call-sites.ts';
import { minimatch } from '../engine/private-parts.ts';
import { interceptErrorNumbers } from '../engine/uv-errors.ts';
import { internalError } from '../errors/simulator-errors.ts';
import { watchDefinitions } from '../monkey-patches/definitions.ts';
import { watchShared } from '../monkey-patches/monkey-patches.ts';
import { hideMembers } from '../names/hide.ts';
import { interceptNotANumber } from '../node/buffer/not-a-number.ts';
import { interceptTextBuffers } from '../node/buffer/text-buffers.ts';
import { interceptKeyExport } from '../node/crypto/encrypted-key.ts';
import { interceptForms } from '../node/fetch/form-data.ts';
import { simulateLocale } from '../node/intl/locale.ts';
import { parseJson } from '../node/language/language.ts';
import { interceptHistograms } from '../node/performance/perf-hooks.ts';
import { classNames } from '../node/performance/user-timing.ts';
import { interceptClock } from '../node/time/real-clock.ts';
import { interceptObjectUrls } from '../node/url/object-urls.ts';
import { deprecateIn } from '../node/util/deprecate.ts';
import { interceptZlib } from '../node/zlib/zlib.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import type { Call, Holder } from '../program/intercept.ts';
import { intercept } from '../program/intercept.ts';
import { sharedObjects } from './shared-objects.ts';

/** The kinds of errors that no code of a program catches. */
export type Uncaught = 'uncaughtException' | 'unhandledRejection';

/** Objects that belong to the program's environment. */
const belongings = [
  ...['process', 'console', 'performance', 'Performance', 'crypto', 'Atomics', 'WebAssembly'],
  ...classNames,
  ...['WeakRef', 'FinalizationRegistry', 'MessageChannel', 'BroadcastChannel', 'MessagePort'],
];

let installed = false;

/** @param promise the one that was rejected, for `unhandledRejection` */
type HearUncaught = (guest: Guest, kind: Uncaught, error: unknown, promise: unknown) => void;

/** @param uncaught called with errors that no code of a program catches */
export function interceptRealGlobals(uncaught: HearUncaught): void {
  if (installed) return;
  installed = true;
  // Node's private modules cannot be reached for the first time during an event. And this one draws random numbers when it loads.
  minimatch();
  interceptClock();
  simulateLocale();
  const global = globalThis as unknown as Holder;
  for (const name of [
    ...['setTimeout', 'setInterval', 'setImmediate'],
    ...['clearTimeout', 'clearInterval', 'clearImmediate', 'fetch'],
  ]) {
    intercept(global, name, ({ globals }) => globals[name] as Call);
  }
  // Node replaces these when they are first read.
  for (const name of classNames) void global[name];
  for (const name of belongings) lend(global, name);
  interceptZlib();
  interceptHistograms();
  intercept(Math as unknown as Holder, 'random', ({ globals }) => (globals['Math'] as Math).random);
  interceptForms();
  interceptObjectUrls();
  intercept(util as unknown as Holder, 'deprecate', ({ globals }) => deprecateIn(globals) as Call);
  intercept(JSON as unknown as Holder, 'parse', () => parseJson as Call);
  intercept(AbortSignal as unknown as Holder, 'timeout', ({ globals }) => globals['abortAfter'] as Call);
  // Node reads a blob in pieces, each in a turn of the real event loop.
  intercept(Blob.prototype as unknown as Holder, 'stream', () => streamOfBlob as Call);
  if ('textStream' in Blob.prototype)
    intercept(Blob.prototype as unknown as Holder, 'textStream', () => textStreamOfBlob as Call);
  // The working directory for node:path.
  intercept(process as unknown as Holder, 'cwd', ({ globals }) => (globals['process'] as NodeJS.Process).cwd);
  lendProcess();
  interceptErrorNumbers();
  interceptCallSites();
  // Real memory contains old data.
  intercept(Buffer as unknown as Holder, 'allocUnsafe', () => Buffer.alloc as Call);
  intercept(Buffer as unknown as Holder, 'allocUnsafeSlow', () => Buffer.alloc as Call);
  interceptTextBuffers();
  interceptNotANumber();
  interceptKeyExport();
  refuse(net.Socket.prototype, 'connect', 'a real socket');
  refuse(net.Server.prototype, 'listen', 'a real server');
  refuse(dgram.Socket.prototype, 'bind', 'a real UDP socket');
  refuse(childProcess.ChildProcess.prototype, 'spawn', 'a real process');
  hearUncaught(uncaught);
  hideMembers();
  // Last, because programs find all of the above when they start.
  const shared = sharedObjects();
  watchDefinitions(shared, () => currentGuest() !== null);
  watchShared(shared);
}

function streamOfBlob(this: Blob): ReadableStream {
  return new ReadableStream({
    start: async (controller) => {
      const bytes = new Uint8Array(await this.arrayBuffer());
      if (bytes.length > 0) controller.enqueue(bytes);
      controller.close();
    },
  });
}

function textStreamOfBlob(this: Blob): ReadableStream {
  return this.stream().pipeThrough(new TextDecoderStream());
}

/** During an event, this name refers to the program's own object. @param own finds it */
function lend(
  global: Holder,
  name: string,
  own: (guest: Guest) => unknown = ({ globals }) => globals[name],
): void {
  const before = Object.getOwnPropertyDescriptor(global, name);
  if (before === undefined || before.configurable !== true) return;
  let real: unknown = before.get === undefined ? before.value : undefined;
  Object.defineProperty(global, name, {
    get() {
      const guest = currentGuest();
      if (guest !== null) return own(guest);
      return before.get === undefined ? real : (Reflect.apply(before.get, global, []) as unknown);
    },
    set(value: unknown) {
      if (before.set === undefined) real = value;
      else Reflect.apply(before.set, global, [value]);
    },
    enumerable: before.enumerable === true,
    configurable: true,
  });
}

/** Node's shared modules read these, for `util.parseArgs` and for colours in messages. */
function lendProcess(): void {
  const holder = process as unknown as Holder;
  const environment = {};
  lend(holder, 'env', () => environment);
  for (const name of ['argv', 'stdout', 'stderr'] as const)
    lend(holder, name, (guest) => (guest.globals['process'] as NodeJS.Process)[name]);
}

function refuse(prototype: object, name: string, what: string): void {
  const holder = prototype as Holder;
  const real = holder[name] as Call;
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

/** An uncaught error belongs to the current program, not to a test runner that listens on the real process. */
function hearUncaught(uncaught: HearUncaught): void {
  const events = process as unknown as { emit: (name: string, ...rest: unknown[]) => boolean };
  const { emit } = events;
  events.emit = function (name, ...rest) {
    const guest = currentGuest();
    if (guest === null) return Reflect.apply(emit, this, [name, ...rest]) as boolean;
    if (name === 'unhandledRejection' || name === 'uncaughtException')
      uncaught(guest, name, rest[0], rest[1]);
    else if (name === 'warning') warn(guest, rest[0] as Error);
    else if (name === 'rejectionHandled') processOf(guest).emit(name, ...rest);
    else return Reflect.apply(emit, this, [name, ...rest]) as boolean;
    return true;
  };
}

/** Node warns of its own functions once in a process, and each version of others. */
const ofNode = /^DEP\d/;

function warn(guest: Guest, warning: Error & { readonly code?: string }): void {
  if (warning.name === 'ExperimentalWarning' || ofNode.test(warning.code ?? '')) return;
  guest.print('warn', `${warning.name}: ${warning.message}`);
  processOf(guest).emit('warning', warning);
}

function processOf({ globals }: Guest): NodeJS.EventEmitter {
  return globals['process'] as NodeJS.EventEmitter;
}
