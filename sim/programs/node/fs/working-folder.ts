/** `process.chdir`. */
import { resolve } from 'node:path/posix';
import { validators } from '../../engine/node-errors.ts';
import type { Guest } from '../../program/guest.ts';
import type { ProblemCode } from './problems.ts';
import { named } from './problems.ts';

/** @returns the new working directory */
export function enterFolder(guest: Guest, from: string, to: string): string {
  validators().validateString(to, 'directory');
  const folder = resolve(from, to);
  try {
    const fs = guest.builtin('fs');
    fs.readdirSync(folder);
    return fs.realpathSync.native(folder);
  } catch (error) {
    throw named((error as { code: ProblemCode }).code, 'chdir', from, to);
  }
}
