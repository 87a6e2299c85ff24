/** Installs packages that only one command of this repository needs, as the lock of a folder pins them. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { InputError } from './input-error.ts';

/** A copy of the lock, written when an installation is complete. */
const STAMP = 'installed.json';

const lockOf = (source: string): string => readFileSync(join(source, 'package-lock.json'), 'utf8');

export function hasPackages(source: string, copy: string): boolean {
  const stamp = join(copy, STAMP);
  const isThere = existsSync(stamp) && existsSync(join(copy, 'node_modules'));
  return isThere && readFileSync(stamp, 'utf8') === lockOf(source);
}

/**
 * Copies a folder, and installs its packages in the copy.
 * @returns false if a signal ended npm
 * @throws InputError CANNOT_INSTALL
 */
export function installPackages(source: string, copy: string): boolean {
  rmSync(copy, { recursive: true, force: true });
  cpSync(source, copy, { recursive: true });
  // Optional dependencies are native addons here. Peers are pinned in package.json.
  const { status, signal } = spawnSync(
    'npm ci --ignore-scripts --omit=optional --legacy-peer-deps --no-audit --no-fund --loglevel=error',
    { cwd: copy, shell: true, stdio: ['ignore', 'ignore', 'inherit'] },
  );
  if (signal !== null) return false;
  if (status !== 0)
    throw new InputError('CANNOT_INSTALL', `npm could not install the packages in ${copy}.`, [
      'try: see that npm reaches its registry, and run the command again',
    ]);
  writeFileSync(join(copy, STAMP), lockOf(source));
  return true;
}
