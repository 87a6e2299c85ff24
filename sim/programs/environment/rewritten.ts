/**
 * Exports of Node 22 that are written anew here, because Node's own reach the real machine or differ between
 * its versions.
 */
import { privateIds } from '../engine/private-modules.ts';
import type { Globs } from '../node/fs/glob.ts';
import { makeGlobs } from '../node/fs/glob.ts';
import { webSocketClasses } from '../node/websocket/classes.ts';
import type { Guest } from '../program/guest.ts';
import { seenBy } from '../program/seen-node.ts';

/** Puts them into a module that the program's library has just loaded. */
export function putRewritten(guest: Guest, id: string, exports: object): void {
  if (seenBy(guest).major < 22) return;
  if (id === 'http') put(exports, { ...webSocketClasses(guest), MessageEvent });
  else if (id === privateIds.fsPromises)
    put((exports as { exports: object }).exports, { glob: globsOf(guest).promised });
  else if (id === 'fs') {
    const { glob, globSync } = globsOf(guest);
    put(exports, { glob, globSync });
  }
}

function globsOf(guest: Guest): Globs {
  return makeGlobs({
    fs: () => guest.builtin('fs'),
    cwd: () => (guest.globals['process'] as NodeJS.Process).cwd(),
  });
}

function put(exports: object, values: object): void {
  for (const [name, value] of Object.entries(values) as [string, unknown][])
    Object.defineProperty(exports, name, { value, writable: true, enumerable: true, configurable: true });
}
