/**
 * Paths of the real machine. They are written with `/` on every system, which Windows accepts:
 * `C:/shop/main.ts`.
 */
import { existsSync, realpathSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';

/** During an event, `process.cwd` is that of the program. */
const { cwd } = process;

/** @param system whose path it is */
export function slashed(given: string, system: { readonly sep: string } = path): string {
  if (system.sep === '/') return given;
  // Editors start commands in `c:`, and Node calls the same drive `C:`.
  return given.replaceAll('\\', '/').replace(/^[a-z]:/, (drive) => drive.toUpperCase());
}

/** The path without links. @throws Error if there is nothing */
export function realPath(given: string): string {
  return slashed(realpathSync(given));
}

/** A folder and all above it, the nearest first: `/shop/src`, `/shop` and `/`. */
export function foldersUpFrom(folder: string): string[] {
  const parent = path.dirname(folder);
  return parent === folder ? [folder] : [folder, ...foldersUpFrom(parent)];
}

/** The nearest file or folder with one of these names, in a folder or above it. */
export function findUp(folder: string, ...names: readonly string[]): string | undefined {
  return foldersUpFrom(folder)
    .flatMap((at) => names.map((name) => path.join(at, name)))
    .find((one) => existsSync(one));
}

let movedTo: string | undefined;

/** The working directory of the thread. */
export function realFolder(): string {
  return movedTo ?? slashed(cwd());
}

/** A worker cannot change the directory of its process. Call it before the worker loads a scenario. */
export function moveRealFolder(folder: string): void {
  movedTo = folder;
}

/**
 * Returns the part that follows the folder in a path: `/src/main.ts`, or nothing. Null: the path is
 * elsewhere.
 */
export function restIn(given: string, folder: string): string | null {
  if (given === folder) return '';
  const end = folder.endsWith('/') ? folder.length - 1 : folder.length;
  return given[end] === '/' && given.startsWith(folder) ? given.slice(end) : null;
}

export function isIn(given: string, folder: string): boolean {
  return restIn(given, folder) !== null;
}

/**
 * The name of the installed package that a path, or a line of a stack trace, points into: `pg` for
 * `/shop/node_modules/pg/lib/index.js`. Undefined for the user's own files.
 */
export function packageNameIn(place: string): string | undefined {
  return /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(place)?.[1];
}
