/** The functions of Node's binding `fs` for names, folders and metadata, as steps. */
import { dirname, join, resolve } from 'node:path/posix';
import type { Random } from '../../../../core/ports.ts';
import { constants } from './constants.ts';
import type { Surroundings } from './content.ts';
import type { Notes } from './notes.ts';
import { newNotes } from './notes.ts';
import type { Encoding, Path } from './paths.ts';
import { inEncoding, pathAsString } from './paths.ts';
import { Problem } from './problems.ts';
import { fileSystemStats, statsOf, typeOf } from './stats.ts';
import type { Steps } from './steps.ts';
import { call } from './steps.ts';
import { accessMode, descriptorOf } from './validity.ts';
import type { Volume } from './volume.ts';
import type { FoundEntry } from './walk.ts';

type Stats = ReturnType<typeof statsOf>;

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

export function makeNameCalls({ volume, files, at, trace }: Surroundings, random: Random) {
  /** A system call for a path. */
  function* onPath<T>(name: string, path: Path, act: (full: string) => T): Steps<T> {
    const text = pathAsString(path);
    const full = at(text);
    return yield* call(name, () => act(full), text);
  }
  /** As `onPath`, but the result is undefined if there is no such file. */
  function* unlessMissing<T>(name: string, path: Path, act: (full: string) => T): Steps<T | undefined> {
    const result = yield* onPath(name, path, (full) => {
      try {
        return act(full);
      } catch (error) {
        if (isMissing(error)) return error;
        throw error;
      }
    });
    return result instanceof Problem ? undefined : result;
  }
  function* onPaths(
    name: string,
    from: Path,
    to: Path,
    act: (source: string, target: string) => void,
  ): Steps<void> {
    const [source, target] = [pathAsString(from), pathAsString(to)];
    const [fullSource, fullTarget] = [at(source), at(target)];
    yield* call(name, () => act(fullSource, fullTarget), source, target);
  }

  /** Traces what `act` does to a file, in a recorded run. */
  function tracing<A extends [...string[], string]>(
    act: (...paths: A) => void,
    how?: 'replaced',
  ): (...paths: A) => void {
    if (trace === null) return act;
    const { user } = trace;
    return (...paths) => {
      const changed = paths.at(-1)!;
      const before = trace.contentOf(changed);
      act(...paths);
      trace.used(user, changed, before, trace.contentOf(changed), how, paths.at(-2));
    };
  }

  const look = (name: string, follows: boolean) =>
    function (path: Path, bigint: boolean, _: unknown, throwIfNoEntry?: boolean): Steps<Stats | undefined> {
      const act = (full: string): Stats => statsOf(volume.find(full, follows).found, bigint);
      return throwIfNoEntry === false ? unlessMissing(name, path, act) : onPath(name, path, act);
    };
  /** Null if there is nothing. */
  function quietly(path: string): FoundEntry | null {
    try {
      return volume.locate(path).found;
    } catch (error) {
      if (isMissing(error)) return null;
      throw error;
    }
  }

  type Update = (notes: Notes) => void;
  const change = (name: string, path: Path, follows: boolean, update: Update): Steps<void> =>
    onPath(name, path, (full) => {
      const place = volume.find(full, follows);
      volume.changeNotes(place.path, place.found.kind, volume.own(place), update);
    });
  function* changeOpen(name: string, file: number, update: Update): Steps<void> {
    const descriptor = descriptorOf(file);
    yield* call(name, () => files.changeNotes(descriptor, update));
  }
  const mode = (value: number) => (notes: Notes) =>
    void (notes.mode = (notes.mode & constants.S_IFMT) | (value & 0o7777));
  const times = (accessed: number, modified: number) => (notes: Notes) =>
    void Object.assign(notes, { atimeMs: accessed * 1000, mtimeMs: modified * 1000 });
  /** All files belong to the program's user. */
  const owner = (): void => {};

  /**
   * @param text the path as the program gave it
   * @returns the first folder that was created; undefined: all existed
   */
  function makeFolders(path: string, text: string, permissions: number): string | undefined {
    const missing: string[] = [];
    for (let folder = path; ; folder = dirname(folder)) {
      const found = quietly(folder);
      if (found?.kind === 'folder') break;
      if (found !== null) throw new Problem(folder === path ? 'EEXIST' : 'ENOTDIR');
      missing.push(folder);
    }
    for (const folder of missing.toReversed()) {
      const place = volume.locate(folder, false);
      // The path is a broken link.
      if (place.found !== null) throw new Problem('ENOENT');
      volume.makeFolder(place, permissions);
    }
    if (missing.length === 0) return undefined;
    return missing.slice(1).reduce((first) => dirname(first), withoutSlash(text));
  }

  const temporaryName = (prefix: Path): string =>
    pathAsString(prefix) + Array.from({ length: 6 }, () => LETTERS[random.below(LETTERS.length)]).join('');

  /** @returns 0: a file; 1: a folder; negative: neither */
  function internalModuleStat(path: Path): number {
    const found = quietly(at(pathAsString(path)));
    return found === null ? -2 : found.kind === 'folder' ? 1 : 0;
  }

  const calls = {
    stat: look('stat', true),
    lstat: look('lstat', false),
    *fstat(file: number, bigint: boolean): Steps<Stats> {
      const descriptor = descriptorOf(file);
      return yield* call('fstat', () => statsOf(files.look(descriptor), bigint));
    },
    statfs: (path: Path, bigint: boolean) =>
      onPath('statfs', path, (full) => {
        volume.find(full);
        return fileSystemStats(volume.disk.freeBytes(), bigint);
      }),
    *existsSync(path: Path): Steps<boolean> {
      try {
        return (yield* unlessMissing('access', path, (full) => volume.find(full))) !== undefined;
      } catch {
        return false;
      }
    },
    access(path: Path, wanted: unknown): Steps<void> {
      const runs = (accessMode(wanted) & constants.X_OK) !== 0;
      return onPath('access', path, (full) => {
        const { found } = volume.find(full);
        if (runs && (found.notes.mode & 0o111) === 0) throw new Problem('EACCES');
      });
    },

    chmod: (path: Path, value: number) => change('chmod', path, true, mode(value)),
    fchmod: (file: number, value: number) => changeOpen('fchmod', file, mode(value)),
    chown: (path: Path) => change('chown', path, true, owner),
    lchown: (path: Path) => change('lchown', path, false, owner),
    fchown: (file: number) => changeOpen('fchown', file, owner),
    utimes: (path: Path, accessed: number, modified: number) =>
      change('utime', path, true, times(accessed, modified)),
    lutimes: (path: Path, accessed: number, modified: number) =>
      change('lutime', path, false, times(accessed, modified)),
    futimes: (file: number, accessed: number, modified: number) =>
      changeOpen('futime', file, times(accessed, modified)),

    *mkdir(path: Path, permissions: number, recursive: boolean): Steps<string | undefined> {
      const first = yield* onPath('mkdir', path, (full) => {
        const masked = permissions & ~volume.mask;
        if (recursive)
          return (
            makeFolders(full === '' ? full : resolve(full), pathAsString(path), masked) ??
            new Problem('EEXIST')
          );
        volume.makeFolder(volume.locate(full, false), masked);
        return undefined;
      });
      return first instanceof Problem ? undefined : first;
    },
    *mkdtemp(prefix: Path, encoding: Encoding): Steps<string | Buffer> {
      const path = temporaryName(prefix);
      const full = at(path);
      const template = `${pathAsString(prefix)}XXXXXX`;
      yield* call('mkdtemp', () => volume.makeFolder(volume.locate(full), 0o700), template);
      return inEncoding(path, encoding);
    },
    readdir: (path: Path, encoding: Encoding, withTypes: boolean) =>
      onPath('scandir', path, (full) => {
        const all = entriesOf(volume, full);
        const names = all.map(([name]) => inEncoding(name, encoding));
        return withTypes ? [names, all.map(([, type]) => type)] : names;
      }),

    rename: (from: Path, to: Path) =>
      onPaths(
        'rename',
        from,
        to,
        tracing(
          (source: string, target: string) =>
            volume.rename(volume.locate(source, false), volume.locate(target, false)),
          'replaced',
        ),
      ),
    link: (from: Path, to: Path) =>
      onPaths('link', from, to, (source, target) =>
        volume.link(volume.find(source, false), volume.locate(target, false)),
      ),
    *symlink(to: Path, path: Path): Steps<void> {
      const [target, text] = [pathAsString(to), pathAsString(path)];
      const full = at(text);
      const act = (): void => {
        if (target === '') throw new Problem('ENOENT');
        const notes = { ...newNotes('link', 0o777, volume.nowMs), target };
        volume.disk.close(volume.createFile(volume.locate(full, false), notes));
      };
      yield* call('symlink', act, target, text);
    },
    readlink: (path: Path, encoding: Encoding) =>
      onPath('readlink', path, (full) => {
        const { found } = volume.find(full, false);
        if (found.kind !== 'link') throw new Problem('EINVAL');
        return inEncoding(found.notes.target!, encoding);
      }),
    unlink: (path: Path) =>
      onPath(
        'unlink',
        path,
        tracing((full: string) => {
          const place = volume.find(withoutSlash(full), false);
          if (place.found.kind === 'folder') throw new Problem('EISDIR');
          if (full.endsWith('/')) throw new Problem('ENOTDIR');
          volume.remove(place);
        }),
      ),
    rmdir: (path: Path) =>
      onPath('rmdir', path, (full) => {
        if (full.endsWith('/.')) throw new Problem('EINVAL');
        const place = volume.find(withoutSlash(full), false);
        if (place.found.kind !== 'folder') throw new Problem('ENOTDIR');
        volume.remove(place);
      }),
    realpath: (path: Path, encoding: Encoding) =>
      onPath('realpath', path, (full) => inEncoding(volume.find(full).path, encoding)),
  };
  return { calls, internalModuleStat, temporaryName };
}

function isMissing(error: unknown): error is Problem {
  return error instanceof Problem && (error.code === 'ENOENT' || error.code === 'ENOTDIR');
}

/** A link at the end of a path is removed itself, also if a slash follows. */
function withoutSlash(path: string): string {
  return path.replace(/(?<=[^/])\/+$/, '');
}

/** The names in a folder, with their types. */
export function entriesOf(volume: Volume, path: string): (readonly [name: string, type: number])[] {
  const place = volume.find(path);
  if (place.found.kind !== 'folder') throw new Problem('ENOTDIR');
  return volume
    .list(place)
    .map((name) => [name, typeOf[volume.find(join(place.path, name), false).found.kind]]);
}
