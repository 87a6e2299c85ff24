/**
 * A recursive `readdir`. Versions of Node differ in its order, in the links that it follows and in its system
 * calls. Programs get those of Node 20.19.
 */
import type { Dirent } from 'node:fs';
import { posix } from 'node:path';
import type { Binding } from '../../engine/binding.ts';

type Entry = string | Dirent;
interface Options {
  readonly encoding?: unknown;
  readonly withFileTypes?: unknown;
}
/** Node's own `readdir`, for one folder. */
type Read<Result> = (path: string, options: Options) => Result;

/** @param isFolder follows links */
export function makeListings(isFolder: (path: string) => boolean): Binding {
  /** Adds the entries of `folder` to `all`. @returns the folders among them */
  function* add(all: Entry[], top: string, folder: string, entries: readonly Entry[]): Generator<string> {
    for (const entry of entries) {
      const isName = typeof entry === 'string' || entry instanceof Uint8Array;
      const path = posix.join(folder, isName ? (entry as string) : entry.name);
      all.push(isName ? posix.relative(top, path) : entry);
      if (isName ? isFolder(path) : entry.isDirectory()) yield path;
    }
  }

  return {
    listTreeSync(read: Read<Entry[]>, top: string, { encoding, withFileTypes }: Options): Entry[] {
      const all: Entry[] = [];
      const folders = [top];
      for (const folder of folders)
        for (const below of add(all, top, folder, read(folder, { encoding, withFileTypes })))
          folders.push(below);
      return all;
    },
    async listTree(read: Read<Promise<Entry[]>>, top: string, given: Options): Promise<Entry[]> {
      const options = { encoding: given.encoding, withFileTypes: given.withFileTypes };
      const all: Entry[] = [];
      const folders: [string, Entry[]][] = [[top, await read(top, options)]];
      while (folders.length > 0)
        for (const below of add(all, top, ...folders.pop()!))
          folders.push([below, await read(below, options)]);
      return all;
    },
  };
}
