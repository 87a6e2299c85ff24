/** A program's `process`, with its own environment, working directory and exit. */
import { EventEmitter } from 'node:events';
import real from 'node:process';
import type { Writable } from 'node:stream';
import { Readable } from 'node:stream';
import { parseEnv } from 'node:util';
import { isEnvFile } from '../../../platform/env-files.ts';
import { httpParserOf } from '../../engine/private-modules.ts';
import { nodeError, unsupported } from '../../errors/errors.ts';
import { admit } from '../../names/exports.ts';
import { isBuiltin } from '../../names/is-builtin.ts';
import { KILLED, signals } from '../../linux/numbers.ts';
import { Exit } from '../../program/exit.ts';
import type { Guest } from '../../program/guest.ts';
import { tracedNextTick } from '../../trace/ticks.ts';
import { processOf } from '../../program/process-table.ts';
import { describeNode, seenBy } from '../../program/seen-node.ts';
import { fixedLike } from '../../program/statistics.ts';
import { enterFolder } from '../fs/working-folder.ts';
import { resourceFunctions } from './active-resources.ts';
import { makeEnvironment } from './environment.ts';
import { makeOutput } from './output.ts';
import { makeKill } from './signals.ts';

interface Ending extends EventEmitter {
  exitCode?: unknown;
  _exiting?: boolean;
  reallyExit(code: unknown): void;
}

/** Something that may keep a program running. */
type Counted = Record<string | symbol, (() => void) | undefined>;

type Capture = (error: unknown) => void;

/** Callbacks for all errors that nothing else catches, by `process`. */
const captures = new WeakMap<object, Capture>();

export function captureOf(process: object): Capture | undefined {
  return captures.get(process);
}

/** Calls the listeners of `exit`, once. */
export function emitExit(process: object, code?: unknown): void {
  const ending = process as Ending;
  if (ending._exiting === true) return;
  ending._exiting = true;
  if (code !== undefined) ending.exitCode = code;
  ending.emit('exit', ending.exitCode ?? 0);
}

/** Programs test its class and its prototype. */
function newProcess(): EventEmitter {
  const constructor = function process() {};
  const prototype = Object.create(EventEmitter.prototype, {
    constructor: { value: constructor, writable: true, configurable: true },
  }) as EventEmitter;
  constructor.prototype = prototype;
  const own = Object.create(prototype) as EventEmitter;
  EventEmitter.call(own);
  return own;
}

export function makeProcess(guest: Guest): object {
  const { program } = guest;
  const own = newProcess();
  const seen = seenBy(guest);
  const { pid } = processOf(guest);
  const { project } = guest.machine;
  let folder = project.shown;
  /** Permissions that new files do not get. */
  let mask = 0o22;
  const refuse = (what: string) => () => {
    throw unsupported(`process.${what}`, 'Leave it out in simulated runs.');
  };
  const lookUs = (): number => {
    guest.beforeClockLook();
    return guest.nowUs();
  };
  const hrtime = (before?: readonly [number, number]): [number, number] => {
    const us = lookUs();
    const now: [number, number] = [Math.floor(us / 1_000_000), (us % 1_000_000) * 1000];
    if (before === undefined) return now;
    // Node's own function has the error for a wrong argument.
    if (!Array.isArray(before) || before.length !== 2) return real.hrtime(before as never);
    const nanos = now[1] - before[1];
    return nanos < 0 ? [now[0] - before[0] - 1, nanos + 1_000_000_000] : [now[0] - before[0], nanos];
  };
  const memory = { rss: 1e8, heapTotal: 5e7, heapUsed: 3e7, external: 1e6, arrayBuffers: 1e5 };
  let stdout: Writable | undefined;
  let stderr: Writable | undefined;
  Object.assign(own, {
    argv: ['/usr/bin/node', project.mounts.shown(program.entry), ...program.argv],
    argv0: 'node',
    execArgv: [],
    execPath: '/usr/bin/node',
    title: 'node',
    pid,
    ppid: pid === 1 ? 0 : 1,
    arch: 'x64',
    platform: 'linux',
    exitCode: undefined,
    env: makeEnvironment({
      NODE_ENV: 'production',
      TZ: 'UTC',
      PATH: '/usr/bin',
      HOME: '/root',
      HOSTNAME: program.name,
      ...program.env,
    }),
    ...describeNode(seen),
    config: {
      target_defaults: { default_configuration: 'Release' },
      variables: { v8_enable_i18n_support: 1 },
    },
    cwd: () => folder,
    chdir: (path: string) => {
      folder = enterFolder(guest, folder, path);
    },
    umask(given?: number | string) {
      const before = mask;
      if (given !== undefined) mask = Number(typeof given === 'string' ? `0o${given}` : given) & 0o777;
      return before;
    },
    getuid: () => 1000,
    getgid: () => 1000,
    geteuid: () => 1000,
    getegid: () => 1000,
    nextTick: tracedNextTick(guest, real.nextTick),
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(lookUs()) * 1000n }),
    uptime: () => guest.uptimeUs() / 1_000_000,
    memoryUsage: Object.assign(() => ({ ...memory }), { rss: () => memory.rss }),
    cpuUsage: () => ({ user: guest.uptimeUs(), system: 0 }),
    threadCpuUsage: () => ({ user: guest.uptimeUs(), system: 0 }),
    ref: (handle?: Counted) => void (handle?.[Symbol.for('nodejs.ref')] ?? handle?.['ref'])?.call(handle),
    unref: (handle?: Counted) =>
      void (handle?.[Symbol.for('nodejs.unref')] ?? handle?.['unref'])?.call(handle),
    resourceUsage: () =>
      fixedLike(real.resourceUsage(), {
        userCPUTime: guest.uptimeUs(),
        maxRSS: Math.round(memory.rss / 1024),
      }),
    availableMemory: () => 1e9,
    constrainedMemory: () => 1e9,
    /** In Node's steps, because packages replace `emit` and `reallyExit` to clean up before the end. */
    exit(code?: unknown) {
      const ending = own as Ending;
      const last = code ?? ending.exitCode ?? 0;
      if (guest.life.tryPostponeExit(() => (own as NodeJS.Process).exit(last as number)))
        throw new Exit('process.exit');
      emitExit(ending, code);
      ending.reallyExit(ending.exitCode ?? 0);
    },
    reallyExit(code: unknown) {
      guest.life.exit(Number(code));
      throw new Exit('process.exit');
    },
    abort() {
      guest.life.exit(KILLED + signals['SIGABRT']!, 'SIGABRT');
      throw new Exit('process.abort');
    },
    kill: makeKill(guest),
    binding: (name: string) =>
      bindingOf(guest, name) ??
      new Proxy(limitsOfBinding(guest, name), {
        get: (limits, key) => limits[key] ?? refuse(`binding('${name}')`),
      }),
    emitWarning: real.emitWarning,
    setUncaughtExceptionCaptureCallback(capture: Capture | null) {
      if (capture !== null && captures.has(own))
        throw nodeError(
          'ERR_UNCAUGHT_EXCEPTION_CAPTURE_ALREADY_SET',
          '`process.setupUncaughtExceptionCapture()` was called while a capture callback was already active',
        );
      if (capture === null) captures.delete(own);
      else captures.set(own, capture);
    },
    hasUncaughtExceptionCaptureCallback: () => captures.has(own),
    loadEnvFile(path: string | URL = '.env') {
      const { env } = own as unknown as NodeJS.Process;
      const { existsSync, readFileSync } = guest.builtin('fs');
      // Node throws if the file is missing. A program must not die because its scenario hides the file.
      if (guest.machine.hideEnvFiles && isEnvFile(String(path)) && !existsSync(path)) return;
      for (const [name, value] of Object.entries(parseEnv(readFileSync(path, 'utf8'))))
        if (!(name in env)) env[name] = value;
    },
    setSourceMapsEnabled(isWanted: unknown) {
      if (typeof isWanted === 'boolean') return;
      const message = `The "val" argument must be of type boolean. Received ${String(isWanted)}`;
      throw nodeError('ERR_INVALID_ARG_TYPE', message, TypeError);
    },
    ...resourceFunctions(guest),
    allowedNodeEnvironmentFlags: new Set(),
    report: { getReport: () => ({ header: { glibcVersionRuntime: '2.36' }, sharedObjects: [] }) },
    getBuiltinModule: (name: string) =>
      isBuiltin(String(name)) ? guest.builtin(name.replace(/^node:/, '')) : undefined,
    [Symbol.toStringTag]: 'process',
  });
  // Created on first use, because most programs print through the console.
  Object.defineProperties(own, {
    stdin: { get: () => Object.assign(Readable.from([]), { fd: 0 }), enumerable: true, configurable: true },
    stdout: { get: () => (stdout ??= makeOutput(guest, 'log', 1)), enumerable: true, configurable: true },
    stderr: { get: () => (stderr ??= makeOutput(guest, 'error', 2)), enumerable: true, configurable: true },
  });
  return admit('process', own, seen);
}

/** The members of `util.types` that `process.binding('util')` has. Lodash uses them. */
const LEGACY_TYPE_CHECKS = `isAnyArrayBuffer isArrayBuffer isArrayBufferView isAsyncFunction isDataView isDate
  isExternal isMap isMapIterator isNativeError isPromise isRegExp isSet isSetIterator isTypedArray
  isUint8Array`.split(/\s+/);

/** The numbers in a binding whose functions are refused. safer-buffer reads them. */
function limitsOfBinding(guest: Guest, name: string): Record<string | symbol, unknown> {
  if (name !== 'buffer') return {};
  const { kMaxLength, kStringMaxLength } = guest.builtin('buffer') as Record<string, unknown>;
  return { kMaxLength, kStringMaxLength };
}

/** Inner parts of Node that old packages read. */
function bindingOf(guest: Guest, name: string): object | null {
  const of = (module: string): object => (guest.builtin(module) as { constants: object }).constants;
  if (name === 'constants') return { os: of('os'), fs: of('fs'), crypto: of('crypto'), zlib: of('zlib') };
  if (name === 'util') {
    const { types } = guest.builtin('util') as { types: Record<string, unknown> };
    return Object.fromEntries(LEGACY_TYPE_CHECKS.map((check) => [check, types[check]]));
  }
  if (name !== 'http_parser') return null;
  const { methods, HTTPParser } = httpParserOf(guest);
  return { methods: [...methods], HTTPParser };
}
