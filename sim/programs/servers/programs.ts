/** The program of a built-in server is `main` in the folder with its name. */
import { basename, dirname, extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Program } from '../index.ts';
import { isBuiltInProgram } from '../index.ts';

/** @param name of its folder. The file has the extension of this one: `.js` after the build */
export function serverProgram(name: string): string {
  return fileURLToPath(new URL(`${name}/main${extname(import.meta.url)}`, import.meta.url));
}

/** The name of the built-in server, or `program` for a user's own. */
export function kindOf({ entry }: Pick<Program, 'entry'>): string {
  return isBuiltInProgram(entry) ? basename(dirname(entry)) : 'program';
}
