/** Finds the files and lines that findings name. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { sourceLineOf } from '../../../sim/platform/source-lines.ts';
import type { CodePlace } from '../../../reports/result/places.ts';
import { shownPath } from '../input/shown-path.ts';
import { withoutSecrets } from '../secrets/mask.ts';

interface Found {
  readonly path: string;
  /** Null: the place is a file alone. */
  readonly line: number | null;
  readonly lines: readonly string[];
  readonly isInPackage: boolean;
}

const PACKAGES = /^(.*\/)?node_modules\//;

export class SourceFiles {
  readonly #folders: readonly [string, ...string[]];
  /** The lines of each file that was asked for. Null: it cannot be read. */
  readonly #files = new Map<string, readonly string[] | null>();

  /** @param folders of the programs' projects, from which places are named */
  constructor(folders: readonly string[] = []) {
    const [first = process.cwd(), ...others] = folders;
    this.#folders = [first, ...others, process.cwd()];
  }

  /**
   * Null unless it is in a file of the user. It follows source maps.
   * @param place `src/shop.ts:14`, or a file alone
   */
  find(place: string): CodePlace | null {
    const found = this.#read(this.inSource(place));
    return found === null || found.isInPackage ? null : { file: shownPath(found.path), line: found.line };
  }

  /** The same, also in a package. */
  findAnywhere(place: string): CodePlace | null {
    const found = this.#read(this.inSource(place));
    return found === null ? null : { file: shownPath(found.path), line: found.line };
  }

  /** The line that a compiled line of the user comes from. Any other place stays. */
  inSource(place: string): string {
    const found = this.#read(place);
    if (found?.line == null || found.isInPackage) return place;
    const { file, line } = sourceLineOf({ file: found.path, line: found.line });
    return file === found.path ? place : `${slashed(relative(this.#folders[0], file))}:${line}`;
  }

  /** The text of the line for a report, without secrets and its line break. Null: it is not known. */
  textAt(place: string): string | null {
    const found = this.#read(place);
    return found?.line == null ? null : withoutSecrets(found.lines[found.line - 1] ?? null);
  }

  /** The name of the file in every checkout, and its lines up to this one. Null lines: it is a file alone. */
  linesUpTo(place: string): { file: string; lines: readonly string[] | null; isInPackage: boolean } | null {
    const found = this.#read(place);
    if (found === null) return null;
    const { path, line, lines, isInPackage } = found;
    const file = isInPackage
      ? slashed(path).replace(PACKAGES, '')
      : slashed(relative(this.#folders[0], path));
    return { file, lines: line === null ? null : lines.slice(0, line), isInPackage };
  }

  #read(place: string): Found | null {
    const [, file = place, line] = /^(.+):(\d+)$/.exec(place) ?? [];
    for (const path of isAbsolute(file) ? [file] : this.#pathsOf(file)) {
      if (!this.#files.has(path)) this.#files.set(path, linesOf(path));
      const lines = this.#files.get(path) ?? null;
      if (lines === null) continue;
      // A project may itself stand in a folder of packages.
      const isInPackage =
        PACKAGES.test(slashed(file)) || !this.#folders.some((one) => resolve(one, file) === path);
      return { path, line: line === undefined ? null : Number(line), lines, isInPackage };
    }
    return null;
  }

  /** The places of packages begin with their names. pnpm keeps those that a project does not name apart. */
  #pathsOf(file: string): readonly string[] {
    const packages = this.#folders.flatMap(
      (folder) => createRequire(join(resolve(folder), '/')).resolve.paths('any') ?? [],
    );
    const folders = [
      ...this.#folders,
      ...packages,
      ...packages.map((one) => join(one, '.pnpm', 'node_modules')),
    ];
    return folders.map((folder) => resolve(folder, file));
  }
}

function linesOf(path: string): readonly string[] | null {
  try {
    return readFileSync(path, 'utf8').split(/\r\n|[\n\r\u2028\u2029]/);
  } catch {
    return null;
  }
}
