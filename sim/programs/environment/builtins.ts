/**
 * Makes Node's modules for a program. `names/modules.ts` says which of their names are Node's own, simulated
 * or refused.
 */
import { isBuiltin } from 'node:module';
import { isOwn } from '../engine/own-modules.ts';
import { clusterModule } from '../engine/private-modules.ts';
import { nodeError, unsupported } from '../errors/errors.ts';
import { makeUrl } from '../linux/file-urls.ts';
import { admit, admitShared, copyOf } from '../names/exports.ts';
import { refusedModules, streamClasses } from '../names/modules.ts';
import { isCheckedModule } from '../names/verdicts.ts';
import { makeAsyncHooks } from '../node/async-hooks/async-hooks.ts';
import { makeCrypto } from '../node/crypto/crypto.ts';
import { makeDiagnosticsChannel } from '../node/diagnostics-channel/diagnostics-channel.ts';
import { makeHttp2Module } from '../node/http2/http2.ts';
import { makeOs } from '../node/os/os.ts';
import { makePerformanceHooks } from '../node/performance/perf-hooks.ts';
import { makeWorkerThreads } from '../node/threads/worker-threads.ts';
import { makeInspector } from '../node/vm/inspector.ts';
import { makeTerminal } from '../node/tty/tty.ts';
import { makeUtil } from '../node/util/util.ts';
import { makeV8 } from '../node/v8/v8.ts';
import { makeVm } from '../node/vm/vm.ts';
import type { Guest } from '../program/guest.ts';
import { isClusterWorker } from '../program/process-table.ts';
import { seenBy } from '../program/seen-node.ts';
import { realModule } from '../engine/real-module.ts';

type Make = (guest: Guest) => object;

/** Programs get the thread's own instance of these. */
const ofThread = new Set([
  ...['assert', 'assert/strict', 'buffer', 'events', 'punycode', 'querystring'],
  ...['string_decoder', 'util/types'],
  ...['stream', 'stream/consumers', 'stream/promises', 'stream/web'],
]);

/** These modules are globals, or another module under a second name. */
const same: { readonly [module: string]: Make } = {
  process: ({ globals }) => globals['process'] as object,
  console: ({ globals }) => globals['console'] as object,
  sys: (guest) => guest.builtin('util') as object,
};

const simulated: { readonly [module: string]: Make } = {
  async_hooks: makeAsyncHooks,
  cluster: (guest) => clusterModule(guest, isClusterWorker(guest)),
  constants: (guest) => Object.freeze(admit('constants', copyOf(guest.library('constants')), seenBy(guest))),
  crypto: makeCrypto,
  diagnostics_channel: makeDiagnosticsChannel,
  http2: makeHttp2Module,
  inspector: makeInspector,
  'inspector/promises': makeInspector,
  os: makeOs,
  perf_hooks: makePerformanceHooks,
  sea: () => ({ isSea: () => false }),
  tty: makeTerminal,
  url: makeUrl,
  util: makeUtil,
  v8: makeV8,
  vm: makeVm,
  worker_threads: makeWorkerThreads,
  zlib: () => copyOf(realModule('zlib')),
};

/** @param name without `node:` */
export function makeBuiltin(guest: Guest, name: string): unknown {
  const seen = seenBy(guest);
  if (!isCheckedModule(name) || name in refusedModules) throw unknownModule(name);
  if (name in streamClasses) return (realModule('stream') as Record<string, unknown>)[streamClasses[name]!];
  if (name in same) return same[name]!(guest);
  if (name in simulated) return admit(name, simulated[name]!(guest), seen);
  if (ofThread.has(name)) return admitShared(name, realModule(name), seen);
  if (!isOwn(name)) return admit(name, {}, seen);
  // The library admits its public modules when it loads them. It needs all names of its private ones itself.
  const exports = guest.library(name);
  return name.startsWith('_') ? admitShared(name, exports, seen) : exports;
}

/** With the code that packages expect of an older Node. */
function unknownModule(name: string): Error {
  const code = 'ERR_UNKNOWN_BUILTIN_MODULE';
  if (!Object.hasOwn(refusedModules, name) && !isBuiltin(`node:${name}`))
    return nodeError(code, `No such built-in module: node:${name}`);
  return Object.assign(
    unsupported(`node:${name}`, refusedModules[name] ?? 'Leave it out in simulated runs.'),
    { code },
  );
}
