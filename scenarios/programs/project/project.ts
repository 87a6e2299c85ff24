/** The files of a project, as `init app` may see them. Paths are relative to its folder, with `/`. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, posix, relative, resolve } from 'node:path';
import { conflictLine } from '../../../core/text/merge-conflict.ts';
import { foldersUpFrom, slashed } from '../../../sim/platform/real-paths.ts';
import { decodeText } from '../../engine/input/decode-text.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { ignoredBy } from './ignored.ts';
import { findWorkspace, usedBy, type Member } from './workspace.ts';

/** Limit for compose files, files of variables, Dockerfiles, scripts and package.json. */
export const maxBytes = 1_000_000;
const maxFiles = 20_000;
const maxFolderDepth = 10;
const generated =
  /^(node_modules|dist|build|coverage|vendor|stormglass(-out)?|\.(?!docker$|devcontainer$).*)$/;
const personal = /(^|\/)\.env(\.(.+\.)?local)?$/;

export class Project {
  readonly root: string;
  /** The root of the repository, else that of the workspace, else the folder itself. */
  readonly top: string;
  /** The path of the workspace's root, if there is one. */
  readonly workspaceRoot: string | undefined;
  /** The packages of the workspace that it depends on. */
  readonly used: readonly Member[];
  /**
   * Without packages, builds and folders that git ignores. Files near the top come first. Those of `used`
   * follow, and then the env files at the root of the workspace.
   */
  readonly files: readonly string[];
  readonly #isIgnored: (path: string) => boolean;

  constructor(folder: string) {
    this.root = realpathSync(folder);
    const workspace = findWorkspace(this.root);
    this.workspaceRoot = workspace && this.shortest(workspace.folder);
    this.used = workspace === undefined ? [] : usedBy(workspace, this.root);
    this.top =
      foldersUpFrom(this.root).find((at) => existsSync(join(at, '.git'))) ?? workspace?.folder ?? this.root;
    this.#isIgnored = ignoredBy(this.top);
    const folders = [this.root, ...this.used.map(({ folder }) => folder)];
    const shared =
      workspace === undefined
        ? []
        : entriesOf(workspace.folder).filter(({ name }) => name.startsWith('.env'));
    this.files = [
      ...new Set([
        ...folders.flatMap((folder) => this.#list(this.shortest(folder))),
        ...shared.map(({ name }) => posix.join(this.workspaceRoot!, name)),
      ]),
    ];
  }

  /** The same place, without a detour through the folders above. */
  shortest(path: string): string {
    return slashed(relative(this.root, resolve(this.root, path))) || '.';
  }

  /** `.`, `..` and so on, up to the root of the repository. */
  get foldersUp(): readonly string[] {
    const all = foldersUpFrom(this.root);
    return all.slice(0, all.indexOf(this.top) + 1).map((at) => this.shortest(at));
  }

  has(path: string): boolean {
    return this.#size(path) !== undefined;
  }

  /** Whether its values must stay where they are: `.env`, what git ignores, and what is outside. */
  isPrivate(path: string): boolean {
    const given = resolve(this.root, path);
    return [given, existsSync(given) ? realpathSync(given) : given].some((file) => {
      const inRepository = slashed(relative(this.top, file));
      const isOutside = /^(\.\.(\/|$)|\/|\w:)/.test(inRepository);
      return isOutside || personal.test(inRepository) || this.#isIgnored(inRepository);
    });
  }

  /** @throws InputError BAD_PROJECT_FILE */
  read(path: string): string {
    const text = this.#text(path);
    const conflict = conflictLine(text);
    if (conflict !== null) throw badFile(path, conflict, 'it has a merge conflict');
    return text;
  }

  /** The text of a file that only gives hints. It is empty if the file is missing, private or too large. */
  peek(path: string): string {
    return (this.#size(path) ?? Infinity) > maxBytes || this.isPrivate(path) ? '' : this.#text(path);
  }

  /** The files in a folder and below it. */
  filesIn(folder: string): string[] {
    return this.files.filter((path) => path.startsWith(posix.join(folder, '/')));
  }

  #text(path: string): string {
    const size = this.#size(path) ?? 0;
    if (size > maxBytes) throw badFile(path, null, `it has ${size} bytes, and the limit is 1 MB`);
    try {
      return decodeText(readFileSync(resolve(this.root, path)));
    } catch (error) {
      throw badFile(path, null, `it cannot be read (${(error as NodeJS.ErrnoException).code})`);
    }
  }

  #size(path: string): number | undefined {
    try {
      const stats = statSync(resolve(this.root, path));
      return stats.isFile() ? stats.size : undefined;
    } catch {
      return undefined;
    }
  }

  #list(start: string): string[] {
    const files: string[] = [];
    const folders = [start];
    for (const folder of folders) {
      if (files.length > maxFiles || folder.split('/').length > maxFolderDepth) break;
      for (const entry of entriesOf(join(this.root, folder))) {
        const path = posix.join(folder, entry.name);
        if (!entry.isDirectory()) files.push(path);
        else if (!generated.test(entry.name) && !this.#isIgnoredFolder(path)) folders.push(path);
      }
    }
    return files;
  }

  #isIgnoredFolder(path: string): boolean {
    return this.#isIgnored(`${slashed(relative(this.top, join(this.root, path)))}/`);
  }
}

export function badFile(path: string, line: number | null, cause: string): InputError {
  return new InputError('BAD_PROJECT_FILE', `${path}${line === null ? '' : `:${line}`}: ${cause}.`, [
    'fix that file, then run init again; no file was written',
  ]);
}

export function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}

/** A folder may belong to another user, as the volume of a database does. */
function entriesOf(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  } catch {
    return [];
  }
}
