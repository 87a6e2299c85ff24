/**
 * Records all that a process reads of the real disk, so that a cache can tell later whether the same work
 * would read the same. It wraps `node:fs`, and so also covers packages and readers that are added later.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const { lstatSync, readdirSync, readFileSync, realpathSync, statSync } = fs;

/** A read can learn these things about a path. Programs do not see its real times. */
const looks = {
  /** Reading a pipe would take its data from the caller. */
  content: (path: string): string =>
    statSync(path).isFile() ? createHash('sha256').update(readFileSync(path)).digest('base64') : 'no file',
  /** Stands for the content, as in git's index. No program can set the time of the last change. */
  stamp(path: string): string {
    const { size, ino, mtimeMs, ctimeMs } = statSync(path);
    return `${size} ${ino} ${mtimeMs} ${ctimeMs}`;
  },
  names(path: string): string {
    // The first entry of a cache makes this folder.
    const isCache = (name: string): boolean => name === '.cache' && basename(path) === 'node_modules';
    return readdirSync(path)
      .filter((name) => !isCache(name))
      .sort()
      .join('/');
  },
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

interface RecordOptions {
  /** A further folder whose reads are left out. */
  readonly cache?: string;
  /** Files of packages are not hashed. That is faster, but a new installation counts as a change. */
  readonly stampsPackages?: boolean;
}

/** Caches follow from other files, and `/proc` describes the machine. */
const LEFT_OUT = /^\/proc\/|[\\/]\.cache[\\/]stormglass\b/;
const IN_PACKAGE = /[\\/]node_modules[\\/]/;

let isPaused = false;

/**
 * Call it before other modules are loaded, because some keep the functions of `node:fs`.
 * @returns lists the reads so far
 */
export function recordReads({ cache, stampsPackages = false }: RecordOptions): () => readonly Read[] {
  const reads = new Map<string, Read>();
  const here = process.cwd();
  const isLeftOut = (path: string): boolean =>
    LEFT_OUT.test(path) || (cache !== undefined && path.startsWith(cache));
  const note = (asked: Look, given: unknown): void => {
    if (isPaused || !(typeof given === 'string' || given instanceof URL)) return;
    const path = resolve(here, typeof given === 'string' ? given : fileURLToPath(given));
    const look = stampsPackages && asked === 'content' && IN_PACKAGE.test(path) ? 'stamp' : asked;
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
  return withPause(true, work);
}

/** For a read whose result is kept and used again, even if the work that first needs it is not recorded. */
export function recorded<T>(work: () => T): T {
  return withPause(false, work);
}

function withPause<T>(pauses: boolean, work: () => T): T {
  const before = isPaused;
  isPaused = pauses;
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
