/**
 * An instance of Node's library for one program: its own `fs`, `net`, `http` and others, on simulated bindings. So Node itself decides about errors, time limits and
 * the order of events, and what a program changes in a class stays its own.
 *
 * Modules that need nothing of the operating system are those of the thread.
 */
import type * as Fs from 'node:fs';
import { Script } from 'node:vm';
import { processOnLinux, urlOnLinux, utilOnLinux } from '../engine/linux-branches.ts';
import type { Guest } from '../program/guest.ts';
import { withoutFetch } from '../node/fetch/channels.ts';
import { admitLoaded } from '../names/exports.ts';
import { isClusterWorker } from '../program/process-table.ts';
import { seenBy } from '../program/seen-node.ts';
import { makeBindings } from './bindings.ts';
import { patchedSource } from '../engine/patches/apply.ts';
import { getOptionValue } from '../engine/options.ts';
import { lazyProperties, makeBlobOf, processFor } from '../node/fs/library.ts';
import { internals } from '../engine/internals.ts';
import type { Binding, Primordials } from '../engine/internals.ts';
import { isForFiles, isForProcesses, needsOwn } from '../engine/own-modules.ts';
import { putRewritten } from './rewritten.ts';
import { numberTimers } from '../node/timers/timers.ts';
import type { InnerTimers } from '../node/timers/timers.ts';
import { traceModule } from './traced.ts';

type Require = (id: string) => unknown;
type Body = (
  exports: object,
  require: Require,
  module: { exports: object },
  process: unknown,
  internalBinding: (name: string) => Binding,
  primordials: Primordials,
) => void;

const compiled = new Map<string, Body>();

function bodyOf(id: string): Body {
  let body = compiled.get(id);
  if (body === undefined) {
    const parameters = 'exports, require, module, process, internalBinding, primordials';
    const text = `(function (${parameters}) {${patchedSource(id)}\n})`;
    body = new Script(text, { filename: `node:${id}` }).runInThisContext() as Body;
    compiled.set(id, body);
  }
  return body;
}

/** @returns the `require` of the instance */
export function makeOwnLibrary(guest: Guest): Require {
  const { require: shared, primordials } = internals();
  const ownPrimordials = Object.create(primordials, {
    Date: { value: dateOf(guest) },
    DateNow: { value: () => guest.wallMs() },
  }) as Primordials;
  const bind = makeBindings(guest, (id) => require(id));
  const replaced: { readonly [id: string]: () => unknown } = {
    // A program has no file descriptors of the thread. `Connected.open` knows those that it got from its parent.
    'internal/util': () =>
      Object.create(shared('internal/util') as object, {
        ...utilOnLinux,
        guessHandleType: { value: () => 'PIPE' },
        defineLazyProperties: { value: lazyProperties(require) },
      }) as object,
    // Node's own module reads the command line and the environment of the thread.
    'internal/options': () => ({
      ...(shared('internal/options') as object),
      getOptionValue,
      getAllowUnauthorized: () =>
        (guest.globals['process'] as NodeJS.Process).env['NODE_TLS_REJECT_UNAUTHORIZED'] === '0',
    }),
    'internal/url': urlOnLinux,
    'internal/blob': () => ({
      ...(shared('internal/blob') as object),
      createBlobFromFilePath: makeBlobOf(() => require('fs') as typeof Fs),
    }),
    // `net` and `dgram` ask for it. The whole module would slow down the start of every server.
    cluster: () => (isClusterWorker(guest) ? guest.builtin('cluster') : { isPrimary: true, isWorker: false }),
    diagnostics_channel: () => withoutFetch(guest.builtin('diagnostics_channel') as object),
  };
  const loaded = new Map<string, { exports: object }>();
  let files: object | undefined;
  const processIn = (id: string): unknown => {
    if (isForFiles(id)) return (files ??= processFor(guest));
    return isForProcesses(id) ? guest.globals['process'] : processOnLinux;
  };
  const require: Require = (id) => {
    const known = loaded.get(id);
    if (known !== undefined) return known.exports;
    if (Object.hasOwn(replaced, id)) {
      const exports = replaced[id]!() as object;
      loaded.set(id, { exports });
      return exports;
    }
    if (!needsOwn(id)) return shared(id);
    const module = { exports: {} };
    loaded.set(id, module);
    bodyOf(id)(module.exports, require, module, processIn(id), bind, ownPrimordials);
    if (id === 'timers') numberTimers(require('internal/timers') as InnerTimers);
    // Node does so when it starts.
    if (id === 'internal/dns/utils') (module.exports as { initializeDns(): void }).initializeDns();
    putRewritten(guest, id, module.exports);
    admitLoaded(id, module.exports, seenBy(guest));
    traceModule(guest, id, module.exports);
    return module.exports;
  };
  return require;
}

/** Node's modules use the `Date` of before any program ran. */
function dateOf(guest: Guest): DateConstructor {
  return class extends Date {
    constructor(...args: unknown[]) {
      super(...((args.length === 0 ? [guest.wallMs()] : args) as [number]));
    }
  } as DateConstructor;
}
