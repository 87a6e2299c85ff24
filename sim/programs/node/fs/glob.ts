/**
 * `fs.glob`, `fs.globSync` and `glob` of `fs/promises`, on the program's own `fs`. Node's copy of minimatch
 * parses the patterns.
 */
import type * as Fs from 'node:fs';
import { posix } from 'node:path';
import { validators } from '../../engine/node-errors.ts';
import { minimatch } from '../../engine/private-parts.ts';
import type { GlobMatch, Kind, Look, Part } from './glob-search.ts';
import { GlobSearch } from './glob-search.ts';

interface Options {
  readonly cwd?: string | URL;
  readonly exclude?: readonly string[] | ((entry: string | Fs.Dirent) => boolean);
  readonly withFileTypes?: boolean;
  readonly followSymlinks?: boolean;
  readonly maxDepth?: number;
}

interface Matcher {
  readonly set: readonly (readonly Part[])[];
  match(path: string): boolean;
}

type Match = string | Fs.Dirent;

/** The functions need these parts of their program. */
export interface Surroundings {
  readonly fs: () => typeof Fs;
  readonly cwd: () => string;
}

export interface Globs {
  readonly globSync: (pattern: unknown, options?: Options) => Match[];
  readonly glob: (pattern: unknown, ...optionsAndCallback: unknown[]) => void;
  readonly promised: (pattern: unknown, options?: Options) => AsyncGenerator<Match>;
}

export function makeGlobs(around: Surroundings): Globs {
  function globSync(pattern: unknown, options?: Options): Match[] {
    const { steps, matchOf } = begin(around, pattern, options, true);
    const matches: Match[] = [];
    for (let step = steps.next(); step.done !== true;) {
      if ('kind' in step.value) matches.push(matchOf(step.value));
      step = steps.next('call' in step.value ? lookNow(around.fs(), step.value) : null);
    }
    return matches;
  }

  async function* follow({ steps, matchOf }: ReturnType<typeof begin>): AsyncGenerator<Match> {
    for (let step = steps.next(); step.done !== true;) {
      if ('kind' in step.value) yield matchOf(step.value);
      step = steps.next('call' in step.value ? await lookLater(around.fs(), step.value) : null);
    }
  }

  function glob(pattern: unknown, ...rest: unknown[]): void {
    const [options, callback] = typeof rest[0] === 'function' ? [undefined, rest[0]] : rest;
    validators().validateFunction(callback, 'cb');
    const done = callback as (error: unknown, matches?: Match[]) => void;
    void all(follow(begin(around, pattern, options as Options, false))).then(
      (found) => done(null, found),
      done,
    );
  }

  async function* promised(pattern: unknown, options?: Options): AsyncGenerator<Match> {
    yield* follow(begin(around, pattern, options, false));
  }

  return { globSync, glob, promised: Object.defineProperty(promised, 'name', { value: 'glob' }) };
}

/** @param isSync Node then gives the `parentPath` of a `Dirent` relative to the working folder */
function begin(around: Surroundings, pattern: unknown, options: Options = {}, isSync: boolean) {
  check(pattern, options);
  const { exclude, withFileTypes = false } = options;
  const cwd = options.cwd instanceof URL ? decodeURIComponent(options.cwd.pathname) : (options.cwd ?? '.');
  const root = posix.resolve(around.cwd(), cwd);
  const matchOf = ({ path, kind }: GlobMatch): Match => {
    if (!withFileTypes) return path;
    return direntOf(
      around.fs(),
      isSync && !path.startsWith('/') ? posix.join(cwd, path) : posix.resolve(root, path),
      kind,
    );
  };
  const asks = typeof exclude === 'function' ? exclude : undefined;
  const excluded = (typeof exclude === 'function' ? [] : (exclude ?? [])).map((one) =>
    matcherOf(posix.resolve(root, one)),
  );
  const isExcluded = (path: string): boolean => excluded.some((one) => one.match(path));
  const search = new GlobSearch({
    root,
    followSymlinks: options.followSymlinks ?? false,
    maxDepth: options.maxDepth ?? Infinity,
    isExcluded: ({ path }) => isExcluded(posix.resolve(root, path)),
    isSkipped: (found) => Boolean(asks?.(withFileTypes ? matchOf(found) : posix.basename(found.path))),
    isPruned: (found) => isExcluded(`${posix.resolve(root, found.path)}/`) || Boolean(asks?.(matchOf(found))),
  });
  const patterns = ([pattern].flat() as string[]).flatMap((one) => matcherOf(one).set);
  return { steps: search.search(patterns), matchOf };
}

function check(pattern: unknown, options: Options): void {
  const {
    validateBoolean,
    validateFunction,
    validateInteger,
    validateObject,
    validateString,
    validateStringArray,
  } = validators();
  validateObject(options, 'options');
  const { exclude = null, followSymlinks, maxDepth } = options;
  validateBoolean(followSymlinks ?? false, 'options.followSymlinks');
  if (maxDepth !== Infinity) validateInteger(maxDepth ?? 0, 'options.maxDepth', 0);
  if (exclude !== null)
    (Array.isArray(exclude) ? validateStringArray : validateFunction)(exclude, 'options.exclude');
  (typeof pattern === 'object' ? validateStringArray : validateString)(pattern, 'patterns');
}

function matcherOf(pattern: string): Matcher {
  const { Minimatch } = minimatch<Matcher>();
  const asNode = { windowsPathsNoEscape: true, nonegate: true, nocomment: true, optimizationLevel: 2 };
  return new Minimatch(pattern, { ...asNode, platform: 'linux' });
}

function lookNow(fs: typeof Fs, { call, path }: Look): unknown {
  try {
    return call === 'readdir' ? fs.readdirSync(path, { withFileTypes: true }) : fs[`${call}Sync`](path);
  } catch {
    return null;
  }
}

function lookLater({ promises }: typeof Fs, { call, path }: Look): Promise<unknown> {
  const answer =
    call === 'readdir'
      ? promises.readdir(path, { withFileTypes: true })
      : (promises[call] as (path: string) => Promise<unknown>)(path);
  return answer.catch(() => null);
}

/** In the order of their numbers in libuv, from 1. */
const types = [
  'isFile',
  'isDirectory',
  'isSymbolicLink',
  'isFIFO',
  'isSocket',
  'isCharacterDevice',
  'isBlockDevice',
] as const;

function direntOf(fs: typeof Fs, path: string, kind: Kind): Fs.Dirent {
  const Dirent = fs.Dirent as new (name: string, type: number, parentPath: string) => Fs.Dirent;
  return new Dirent(posix.basename(path), types.findIndex((is) => kind[is]()) + 1, posix.dirname(path));
}

async function all<T>(values: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const value of values) list.push(value);
  return list;
}
