/**
 * Records all that a process reads of the real disk, so that a cache can tell later whether the same work
 * would read the same. It wraps `node:fs`, and so also covers packages and readers that are added later.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const { lstatSync, readdirSync, readFileSync, realpathSync, statSync } = fs;

/** A read can learn these things about a path. Times are left out: programs do not see the real ones. */
const looks = {
  content: (path: string): string => createHash('sha256').update(readFileSync(path)).digest('base64'),
  names: (path: string): string => readdirSync(path).sort().join('/'),
  entry(path: string): string {
    const own = lstatSync(path, { throwIfNoEntry: false });
    // Most paths that a search for a module tries do not exist, and an error costs more than the look.
    if (own === undefined) return 'ENOENT';
    const found = own.isSymbolicLink() ? statSync(path) : own;
    return `${found.isFile() ? found.size : 'folder'}${found === own ? '' : ` ${realpathSync.native(path)}`}`;
  },
  place: (path: string): string => realpathSync.native(path),
};
type Look = keyof typeof looks;

const lookOf = {
  readFileSync: 'content',
  openSync: 'content',
  readdirSync: 'names',
  existsSync: 'entry',
  statSync: 'entry',
  lstatSync: 'entry',
  readlinkSync: 'entry',
  realpathSync: 'place',
} as const;

export type Read = readonly [look: Look, path: string, seen: string];

let isPaused = false;

/**
 * Call it before other modules are loaded, because some keep the functions of `node:fs`.
 * @param isLeftOut whether a path belongs to a cache
 * @returns lists the reads so far
 */
export function recordReads(isLeftOut: (path: string) => boolean): () => readonly Read[] {
  const reads = new Map<string, Read>();
  const here = process.cwd();
  const note = (look: Look, given: unknown): void => {
    if (isPaused || !(typeof given === 'string' || given instanceof URL)) return;
    const path = resolve(here, typeof given === 'string' ? given : fileURLToPath(given));
    const key = `${look} ${path}`;
    if (!reads.has(key) && !isLeftOut(path)) reads.set(key, [look, path, seenAt(look, path)]);
  };
  const noting = (look: Look, real: (...args: unknown[]) => unknown): object =>
    Object.assign((...args: unknown[]) => (note(look, args[0]), real(...args)), real);
  const all = fs as unknown as Record<string, (...args: unknown[]) => unknown>;
  for (const [name, look] of Object.entries(lookOf)) Object.assign(fs, { [name]: noting(look, all[name]!) });
  Object.assign(fs.realpathSync, { native: noting('place', realpathSync.native as () => unknown) });
  syncBuiltinESMExports();
  return () => [...reads.values()];
}

/** For a read whose result another read implies. */
export function unrecorded<T>(work: () => T): T {
  const before = isPaused;
  isPaused = true;
  try {
    return work();
  } finally {
    isPaused = before;
  }
}

export function isUnchanged([look, path, seen]: Read): boolean {
  return seenAt(look, path) === seen;
}

function seenAt(look: Look, path: string): string {
  try {
    return unrecorded(() => looks[look](path));
  } catch (error) {
    return String((error as NodeJS.ErrnoException).code);
  }
}
