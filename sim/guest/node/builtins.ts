/** Node's modules for programs. Modules without outside effects are Node's own, others are simulated, and the rest is refused with an error. */
import { createRequire } from 'node:module';
import type net from 'node:net';
import type { Machine } from '../machine.ts';
import { makeOwnLibrary } from '../library/own-library.ts';
import { isOwn } from '../library/own-modules.ts';
import { isClusterWorker } from '../processes/table.ts';
import { makePostgresHost } from '../servers/postgres/host.ts';
import { makeChannels } from '../threads/channels.ts';
import { makeWorkerThreads } from '../threads/worker-threads.ts';
import { makeTracer } from '../tracing.ts';
import { makeAsyncHooks } from './async-hooks.ts';
import { makeCrypto } from './crypto/crypto.ts';
import { makeDiagnosticsChannel } from './diagnostics-channel.ts';
import { makeFetch } from './fetch.ts';
import { makeHttp2Module } from './http2.ts';
import { makeObjectUrls } from './object-urls.ts';
import { makeOs } from './os.ts';
import { refusing } from './refusing.ts';
import { classNames, makeUserTiming } from './user-timing.ts';
import { makeZlib } from './zlib.ts';

const real = createRequire(import.meta.url);

/** Modules without outside effects. */
const pure = new Set([
  ...['assert', 'assert/strict', 'buffer', 'constants', 'events', 'punycode', 'querystring', 'readline'],
  ...['readline/promises'],
  ...['path', 'path/posix', 'path/win32', 'string_decoder', 'sys', 'url', 'util', 'util/types'],
  ...['stream', 'stream/consumers', 'stream/promises', 'stream/web'],
  ...['_stream_readable', '_stream_writable', '_stream_duplex', '_stream_transform', '_stream_passthrough'],
]);

type Make = (machine: Machine) => unknown;
type Require = (id: string) => unknown;
type Names = Record<string, unknown>;

const simulated: { readonly [module: string]: Make } = {
  process: ({ globals }) => globals['process'],
  console: ({ globals }) =>
    Object.assign(globals['console'] as object, { Console: (real('console') as typeof console).Console }),
  perf_hooks: makePerformanceHooks,
  /** Not a module of Node: `performance` uses it. */
  'user timing': makeUserTiming,
  crypto: makeCrypto,
  /** Not a module of Node: this program's instance of its library. */
  library: makeOwnLibrary,
  /** Not a module of Node: the global `fetch` uses it. */
  fetch: makeFetch,
  /** Not a module of Node: `URL.createObjectURL` and `fetch` use it. */
  'object URLs': makeObjectUrls,
  /** Not a module of Node: the program of a PostgreSQL server uses it. */
  postgres: makePostgresHost,
  /** Not modules of Node: the built-in servers use them. */
  tracing: makeTracer,
  holds: (machine) => (lines: () => readonly string[]) => machine.holds(lines),
  diagnostics_channel: makeDiagnosticsChannel,
  async_hooks: makeAsyncHooks,
  os: makeOs,
  tty: makeTerminal,
  http2: makeHttp2Module,
  zlib: makeZlib,
  v8: () => {
    const { serialize, deserialize } = real('v8') as { serialize: unknown; deserialize: unknown };
    const heap = { heap_size_limit: 2e9, used_heap_size: 3e7, total_heap_size: 5e7 };
    const statistics = { getHeapStatistics: () => heap, getHeapSpaceStatistics: () => [] };
    return refusing('v8', { serialize, deserialize, ...statistics });
  },
  worker_threads: makeWorkerThreads,
  /** Not a module of Node: `worker_threads` and the globals share its classes. */
  channels: makeChannels,
  cluster: (machine) => {
    const role = isClusterWorker(machine) ? 'child' : 'primary';
    return (machine.builtin('library') as Require)(`internal/cluster/${role}`);
  },
};

export function makeBuiltin(machine: Machine, name: string): unknown {
  if (pure.has(name)) return real(name);
  if (Object.hasOwn(simulated, name)) return simulated[name]!(machine);
  return isOwn(name) ? (machine.builtin('library') as Require)(name) : refusing(name);
}

function makePerformanceHooks({ globals }: Machine): unknown {
  const { constants, createHistogram, PerformanceResourceTiming } = real('perf_hooks') as Names;
  // Nothing delays the loop of a simulated program, unless time passes there.
  const delay = Object.assign((createHistogram as () => object)(), {
    enable: () => true,
    disable: () => true,
  });
  return {
    Performance: class Performance {},
    performance: globals['performance'],
    ...Object.fromEntries(classNames.map((name) => [name, globals[name]])),
    PerformanceResourceTiming,
    monitorEventLoopDelay: () => delay,
    createHistogram,
    constants,
  };
}

/** There is none. Its classes are made when a program asks for them, because many packages only ask `isatty`. */
function makeTerminal(machine: Machine): object {
  const socket = (): typeof net.Socket => (machine.builtin('net') as typeof net).Socket;
  return {
    isatty: () => false,
    get ReadStream() {
      return class ReadStream extends socket() {};
    },
    get WriteStream() {
      return class WriteStream extends socket() {};
    },
  };
}
