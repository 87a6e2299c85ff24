/**
 * Finds the paths that match glob patterns, in Node's order. Each version of Node looks at other files, and
 * finds others near links and hidden names, so this one search serves them all. It asks for each look at the
 * disk, and leaves it to the caller to wait or not.
 */
import type { Dirent, Stats } from 'node:fs';
import { posix } from 'node:path';

/**
 * A part of a pattern between slashes: a name, a test of names, or `**`. An empty name at the end asks for a
 * folder.
 */
export type Part = string | { test(name: string): boolean } | symbol;
export type Kind = Dirent | Stats;

/** The answer is the result of that function of `fs`, or null if it fails. */
export interface Look {
  readonly call: 'readdir' | 'lstat' | 'stat' | 'realpath';
  readonly path: string;
}

export interface GlobMatch {
  /** Relative to the root, unless its pattern is absolute. */
  readonly path: string;
  readonly kind: Kind;
}

export interface SearchOptions {
  /** An absolute path. */
  readonly root: string;
  readonly followSymlinks: boolean;
  readonly maxDepth: number;
  /** Whether it is neither a result nor entered. */
  readonly isExcluded: (found: GlobMatch) => boolean;
  /** Whether `**` passes over an entry. */
  readonly isSkipped: (found: GlobMatch) => boolean;
  /** Whether a folder is not entered. */
  readonly isPruned: (found: GlobMatch) => boolean;
}

interface Visit extends GlobMatch {
  /** The parts of the patterns that are left to match below this path. */
  readonly rests: (readonly Part[])[];
  /** With `followSymlinks`: the real paths of the folders that lead here. */
  readonly above: readonly string[];
}

type Search<T = void> = Generator<Look | GlobMatch, T, unknown>;

const isGlobstar = (part: Part | undefined): part is symbol => typeof part === 'symbol';

export class GlobSearch {
  readonly #options: SearchOptions;
  readonly #results = new Set<string>();
  /** By path: the rests that have been tried there, as the numbers of their parts. */
  readonly #tried = new Map<string, Set<string>>();
  readonly #numbers = new Map<Part, number>();

  constructor(options: SearchOptions) {
    this.#options = options;
  }

  *search(patterns: readonly (readonly Part[])[]): Search {
    const isAbsolute = (parts: readonly Part[]): boolean => parts.length > 1 && parts[0] === '';
    const starts = {
      '/': patterns.filter(isAbsolute).map((parts) => parts.slice(1)),
      '.': patterns.filter((parts) => !isAbsolute(parts)),
    };
    const stack: Visit[] = [];
    for (const [path, rests] of Object.entries(starts)) {
      const kind = rests.length === 0 ? null : yield* this.#look<Stats>('stat', path);
      if (kind !== null) stack.push({ path, kind, rests, above: [] });
    }
    while (stack.length > 0) for (const next of yield* this.#visit(stack.pop()!)) stack.push(next);
  }

  /** @returns the folders to visit next */
  *#visit(visit: Visit): Search<Iterable<Visit>> {
    const { path } = visit;
    const next = new Map<string, Visit>();
    const real = this.#options.followSymlinks ? yield* this.#look<string>('realpath', path) : null;
    const above = real === null ? [] : [...visit.above, real];
    const enter = (found: GlobMatch, rest: readonly Part[]): void => {
      if (this.#options.isExcluded(found) || this.#options.isPruned(found)) return;
      if (!next.has(found.path))
        next.set(found.path, { ...found, rests: [], above: found.path === path ? visit.above : above });
      next.get(found.path)!.rests.push(rest);
    };
    const isEntered = this.#depthOf(path) < this.#options.maxDepth;
    // Only `**` could go round a cycle of links for ever.
    const isCycle = visit.above.includes(real!);
    let entries: readonly Dirent[] | undefined;
    for (const rest of this.#untried(path, visit.rests.flatMap(alternativesOf))) {
      const [part, ...after] = rest;
      if (part === undefined || (part === '' && after.length === 0)) yield* this.#add(visit);
      else if (!isEntered || (isCycle && isGlobstar(part))) continue;
      else if (typeof part === 'string') yield* this.#byName(posix.join(path, part), after, enter);
      else {
        entries ??= (yield* this.#look<Dirent[]>('readdir', path)) ?? [];
        for (const kind of entries)
          yield* this.#byTest({ path: posix.join(path, kind.name), kind }, rest, enter);
      }
    }
    return next.values();
  }

  /** A link that a pattern names is followed. */
  *#byName(
    path: string,
    after: readonly Part[],
    enter: (found: GlobMatch, rest: readonly Part[]) => void,
  ): Search {
    const kind = yield* this.#look<Stats>('lstat', path);
    if (kind === null) return;
    if (after.length === 0) yield* this.#add({ path, kind });
    else if (yield* this.#isFolder({ path, kind }, true)) enter({ path, kind }, after);
    else if (after.every(isGlobstar)) yield* this.#add({ path, kind });
  }

  *#byTest(
    found: GlobMatch,
    rest: readonly Part[],
    enter: (found: GlobMatch, rest: readonly Part[]) => void,
  ): Search {
    const [part, ...after] = rest as [Exclude<Part, string>, ...Part[]];
    const name = posix.basename(found.path);
    if (isGlobstar(part) ? name.startsWith('.') || this.#options.isSkipped(found) : !part.test(name)) return;
    const below = isGlobstar(part) ? rest : after;
    if (below.length > 0 && (yield* this.#isFolder(found, this.#options.followSymlinks))) enter(found, below);
    else if (after.length === 0) yield* this.#add(found);
  }

  *#isFolder({ path, kind }: GlobMatch, followsLink: boolean): Search<boolean> {
    const target = followsLink && kind.isSymbolicLink() ? yield* this.#look<Stats>('stat', path) : kind;
    return target?.isDirectory() === true;
  }

  *#add({ path, kind }: GlobMatch): Search {
    if (this.#results.has(path) || this.#depthOf(path) > this.#options.maxDepth) return;
    if (this.#options.isExcluded({ path, kind })) return;
    this.#results.add(path);
    yield { path, kind };
  }

  *#look<T>(call: Look['call'], path: string): Search<T | null> {
    return (yield { call, path: posix.resolve(this.#options.root, path) }) as T | null;
  }

  /** A pattern with `..` may come back to a folder. */
  #untried(path: string, rests: readonly (readonly Part[])[]): (readonly Part[])[] {
    const tried = this.#tried.get(path) ?? new Set();
    this.#tried.set(path, tried);
    const numberOf = (part: Part): number => {
      if (!this.#numbers.has(part)) this.#numbers.set(part, this.#numbers.size);
      return this.#numbers.get(part)!;
    };
    return rests.filter((rest) => tried.size < tried.add(rest.map(numberOf).join()).size);
  }

  /** Folders above the root have no depth. */
  #depthOf(path: string): number {
    const { root } = this.#options;
    const names = posix.relative(root, posix.resolve(root, path)).split('/');
    return names.filter((name) => name !== '' && name !== '..').length;
  }
}

/** `**` may also stand for no folder at all. */
function alternativesOf(rest: readonly Part[]): (readonly Part[])[] {
  return isGlobstar(rest[0]) ? [...alternativesOf(rest.slice(1)), rest] : [rest];
}
