/** Installs the packages, and puts a bug's programs next to one version of its package. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { InputError } from '../input/input-error.ts';
import type { RealBug } from './list.ts';

/** Relative to the package folder, which `npm run` makes the current one. */
const source = 'scenarios/real-bugs';
const out = 'real-bugs-out';
const installed = join(out, 'packages');
/** A copy of the lock, written when an installation is complete. */
const stamp = join(installed, 'installed.json');

const lock = (): string => readFileSync(join(source, 'packages/package-lock.json'), 'utf8');

export function isInstalled(): boolean {
  return (
    existsSync(stamp) && existsSync(join(installed, 'node_modules')) && readFileSync(stamp, 'utf8') === lock()
  );
}

/**
 * Installs all versions side by side, under aliases such as `pg-8.9.0`.
 * @returns false if a signal ended npm
 * @throws InputError CANNOT_INSTALL
 */
export function install(): boolean {
  rmSync(installed, { recursive: true, force: true });
  cpSync(join(source, 'packages'), installed, { recursive: true });
  // Optional dependencies are native addons here. Peers are pinned in package.json, for all versions alike.
  const { status, signal } = spawnSync(
    'npm ci --ignore-scripts --omit=optional --legacy-peer-deps --no-audit --no-fund --loglevel=error',
    { cwd: installed, shell: true, stdio: ['ignore', 'ignore', 'inherit'] },
  );
  if (signal !== null) return false;
  if (status !== 0)
    throw new InputError('CANNOT_INSTALL', `npm could not install the packages in ${installed}.`, [
      'try: see that npm reaches its registry, and run the command again',
    ]);
  writeFileSync(stamp, lock());
  return true;
}

export function folderOf(bug: RealBug, version: string): string {
  return join(out, `${bug.name}-${version}`);
}

/**
 * Makes the folder of one version anew. Its programs find that version under the package's own name.
 * @returns the folder
 */
export function prepare(bug: RealBug, version: string): string {
  const folder = folderOf(bug, version);
  rmSync(folder, { recursive: true, force: true });
  for (const name of [bug.name, 'common'])
    cpSync(join(source, 'programs', name), join(folder, name), { recursive: true });
  const { dependencies } = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8')) as {
    dependencies: Record<string, string>;
  };
  const companions = Object.keys(dependencies).filter((name) => !dependencies[name]!.startsWith('npm:'));
  const links = new Map(companions.map((name) => [name, name])).set(bug.package, `${bug.package}-${version}`);
  mkdirSync(join(folder, 'node_modules'));
  for (const [name, target] of links)
    symlinkSync(resolve(installed, 'node_modules', target), join(folder, 'node_modules', name), 'junction');
  return folder;
}
