/** Finds the files and lines that findings name. */
import { readFileSync } from 'node:fs';
import { isAbsolute, relative, resolve } from 'node:path';
import { slashed } from '../../../sim/platform/real-paths.ts';
import type { CodePlace } from '../../../reports/result/places.ts';
import { shownPath } from '../input/shown-path.ts';

/** The start of a line without indentation: `function pay`, `const shop` or `app.post('/pay'`. */
const topLevelName = /^[\w$][^(={]*(?:\((['"`]).*?\1)?/;

export class SourceFiles {
  readonly #folders: readonly string[];
  /** The lines of each file that was asked for. Null: it cannot be read. */
  readonly #files = new Map<string, readonly string[] | null>();

  /** @param folders of the programs' projects, from which places are named */
  constructor(folders: readonly string[] = []) {
    this.#folders = [...folders, process.cwd()];
  }

  /** Null unless it is in a file of the user. @param place `src/shop.ts:14`, or a file alone */
  find(place: string): CodePlace | null {
    const found = this.#read(place);
    return found === null ? null : { file: shownPath(found.path), line: found.line };
  }

  /** The text of the line, without its line break. Null: it is not known. */
  textAt(place: string): string | null {
    const found = this.#read(place);
    return found?.line == null ? null : (found.lines[found.line - 1] ?? null);
  }

  /**
   * Names a line by its file, its top-level statement, its text, and its position among the lines that have
   * all three in common. Null unless it is in a file of the user.
   */
  stableName(place: string): string | null {
    const found = this.#read(place);
    if (found === null) return null;
    const file = slashed(relative(this.#folders[0]!, found.path));
    if (found.line === null) return file;
    let outer = '';
    const names = found.lines.slice(0, found.line).map((text) => {
      const name = topLevelName.exec(text)?.[0];
      if (name !== undefined) outer = /;\s*$/.test(text) ? '' : name;
      return `${outer}: ${text}`.replaceAll(/\s+/g, '');
    });
    return JSON.stringify([file, names.at(-1), names.filter((name) => name === names.at(-1)).length]);
  }

  #read(place: string): { path: string; line: number | null; lines: readonly string[] } | null {
    const [, file = place, line] = /^(.+):(\d+)$/.exec(place) ?? [];
    if (/(^|\/)node_modules\//.test(file)) return null;
    for (const path of isAbsolute(file) ? [file] : this.#folders.map((folder) => resolve(folder, file))) {
      if (!this.#files.has(path)) this.#files.set(path, linesOf(path));
      const lines = this.#files.get(path) ?? null;
      if (lines !== null) return { path, line: line === undefined ? null : Number(line), lines };
    }
    return null;
  }
}

function linesOf(path: string): readonly string[] | null {
  try {
    return readFileSync(path, 'utf8').split(/\r\n|[\n\r\u2028\u2029]/);
  } catch {
    // The places of packages begin with their names, and so lead nowhere.
    return null;
  }
}
