/** `process.chdir`. */
import type * as Fs from 'node:fs';
import { resolve } from 'node:path/posix';
import type { Guest } from '../../program/guest.ts';
import { internals } from '../../engine/internals.ts';
import { named } from './problems.ts';
import type { ProblemCode } from './problems.ts';

/** @returns the new working directory */
export function enterFolder(guest: Guest, from: string, to: string): string {
  const { validateString } = internals().require('internal/validators') as {
    validateString(given: unknown, name: string): void;
  };
  validateString(to, 'directory');
  const folder = resolve(from, to);
  try {
    const fs = guest.builtin('fs') as typeof Fs;
    fs.readdirSync(folder);
    return fs.realpathSync.native(folder);
  } catch (error) {
    throw named((error as { code: ProblemCode }).code, 'chdir', from, to);
  }
}
