/**
 * An instance of Node's library for one program: its own `fs`, `net`, `http` and others, on simulated
 * bindings. So Node itself decides about errors, timeouts and the order of events, and what a program changes
 * in a class stays its own.
 */
import type * as Fs from 'node:fs';
import type { LibraryParts } from '../engine/library-instance.ts';
import { instantiateLibrary } from '../engine/library-instance.ts';
import { processOnLinux, urlOnLinux, utilOnLinux } from '../engine/linux-branches.ts';
import { getOptionValue } from '../engine/options.ts';
import { isForFiles, isForProcesses } from '../engine/own-modules.ts';
import { privateIds } from '../engine/private-modules.ts';
import { admitLoaded } from '../names/exports.ts';
import { lazyProperties, makeBlobOf, processFor } from '../node/fs/library.ts';
import type { InnerTimers } from '../node/timers/timers.ts';
import { numberTimers } from '../node/timers/timers.ts';
import type { Guest, Library } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { isClusterWorker } from '../program/process-table.ts';
import { seenBy } from '../program/seen-node.ts';
import { watchTimers } from '../trace/timer-places.ts';
import { bindingsOf } from './bindings.ts';
import { putRewritten } from './rewritten.ts';
import { traceModule } from './traced.ts';

/** The `require` of the instance. */
export const libraryOf = perBoot((guest): Library => {
  let files: object | undefined;
  // Not `guest.library`: a callback of this boot may run after a restart, and must not reach the next one.
  const library: Library = (id) => require(id) as object;
  const require = instantiateLibrary({
    major: seenBy(guest).major,
    bindings: (real) => bindingsOf(guest, library, real),
    replaced: replacedIn(guest, library),
    wallMs: () => guest.wallMs(),
    processIn(id) {
      if (isForFiles(id)) return (files ??= processFor(guest));
      return isForProcesses(id) ? guest.globals['process'] : processOnLinux;
    },
    onLoaded(id, exports) {
      if (id === 'timers') numberTimers(library(privateIds.timers) as InnerTimers);
      putRewritten(guest, id, exports);
      admitLoaded(id, exports, seenBy(guest));
      traceModule(guest, id, exports);
      if (id === privateIds.timers) watchTimers(guest, exports);
    },
  });
  return library;
});

function replacedIn(guest: Guest, library: Library): LibraryParts['replaced'] {
  return {
    // A program has no file descriptors of the thread. `Connected.open` knows those that it got from its
    // parent.
    [privateIds.util]: (ofThread) =>
      Object.create(ofThread(), {
        ...utilOnLinux,
        guessHandleType: { value: () => 'PIPE' },
        defineLazyProperties: { value: lazyProperties(library) },
      }) as object,
    // Node's own module reads the command line and the environment of the thread.
    [privateIds.options]: (ofThread) => ({
      ...ofThread(),
      getOptionValue,
      getAllowUnauthorized: () =>
        (guest.globals['process'] as NodeJS.Process).env['NODE_TLS_REJECT_UNAUTHORIZED'] === '0',
    }),
    [privateIds.url]: urlOnLinux,
    [privateIds.blob]: (ofThread) => ({
      ...ofThread(),
      createBlobFromFilePath: makeBlobOf(() => library('fs') as typeof Fs),
    }),
    // `net` and `dgram` ask for it. The whole module would slow down the start of every server.
    cluster: () => (isClusterWorker(guest) ? guest.builtin('cluster') : { isPrimary: true, isWorker: false }),
    diagnostics_channel: () => guest.builtin('diagnostics_channel'),
  };
}
