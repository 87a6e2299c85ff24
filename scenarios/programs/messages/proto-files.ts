/** Finds the `.proto` files of a project, and those that they import. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, normalize, resolve, sep } from 'node:path';
import { foldersUpFrom } from '../../../sim/platform/real-paths.ts';

const FOLDER_DEPTH_MAX = 6;

export class ProtoFiles {
  readonly own: readonly string[];
  readonly #folder: string;
  #ofPackages: readonly string[] | undefined;

  constructor(folder: string) {
    this.#folder = folder;
    this.own = protoFilesIn(folder, FOLDER_DEPTH_MAX);
  }

  /** @param service without its package */
  declaring(service: string): readonly string[] {
    return this.#matching((file) =>
      [...readFileSync(file, 'utf8').matchAll(/\bservice\s+(\w+)/g)].some(([, name]) => name === service),
    );
  }

  /** The files that an import may mean. The program's include folders are not known, so any may be one. */
  imported(target: string, importer: string): readonly string[] {
    const near = foldersUpFrom(dirname(importer))
      .flatMap((folder) => [resolve(folder, target), join(folder, 'node_modules', target)])
      .find((file) => file !== importer && existsSync(file));
    if (near !== undefined) return [near];
    return this.#matching((file) => file !== importer && file.endsWith(sep + normalize(target)));
  }

  /** A search of the packages is slow, so it is made only if none of the project's own files fits. */
  #matching(fits: (file: string) => boolean): readonly string[] {
    const own = this.own.filter(fits);
    if (own.length > 0) return own;
    this.#ofPackages ??= protoFilesIn(join(this.#folder, 'node_modules'), FOLDER_DEPTH_MAX);
    return this.#ofPackages.filter(fits);
  }
}

function protoFilesIn(folder: string, depth: number): string[] {
  const entries =
    depth === 0 ? [] : (unlessItThrows(() => readdirSync(folder, { withFileTypes: true })) ?? []);
  // pnpm and workspaces install packages as links.
  const hasPackages = /^(node_modules$|@)/.test(basename(folder));
  return entries
    .filter(({ name }) => !/^(\.|node_modules$|@grpc$)/.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory() || (hasPackages && entry.isSymbolicLink()))
        return protoFilesIn(path, depth - 1);
      return path.endsWith('.proto') && existsSync(path) ? [path] : [];
    });
}

export function unlessItThrows<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
