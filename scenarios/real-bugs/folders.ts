/** Installs the packages, and puts a bug's programs next to one version of its package. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { InputError } from '../input/input-error.ts';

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

/** Versions of packages, by their names. */
export interface Versions {
  readonly [name: string]: string;
}

export function folderOf(name: string, version: string): string {
  return join(out, `${name}-${version}`);
}

/**
 * Makes the folder of one version of a bug anew. Its programs find `versions` under the packages' own names.
 * @returns the folder
 */
export function prepare(name: string, version: string, versions: Versions): string {
  const folder = folderOf(name, version);
  rmSync(folder, { recursive: true, force: true });
  for (const programs of [name, 'common'])
    cpSync(join(source, 'programs', programs), join(folder, programs), { recursive: true });
  const { dependencies } = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8')) as {
    dependencies: Record<string, string>;
  };
  const companions = Object.keys(dependencies).filter((one) => !dependencies[one]!.startsWith('npm:'));
  const links = new Map(companions.map((one) => [one, one]));
  for (const [one, pinned] of Object.entries(versions)) links.set(one, `${one}-${pinned}`);
  for (const [one, target] of links) {
    const link = join(folder, 'node_modules', one);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(resolve(installed, 'node_modules', target), link, 'junction');
  }
  return folder;
}

/**
 * Takes away what a prepared scenario knows of its bug: its faults, its checks, and the assertions in its
 * calls.
 * @returns the file of the scenario that has `production()` and `healthy()` in their place
 */
export function withoutOwnChecks(folder: string, name: string): string {
  const [client, file] = [join(folder, name, 'client.ts'), join(folder, name, 'production.ts')];
  writeFileSync(client, withoutAssertions(readFileSync(client, 'utf8')));
  cpSync(join(folder, 'common/production.ts'), file);
  return file;
}

/** @forTests */
export function withoutAssertions(client: string): string {
  return client.replace("import assert from 'node:assert';", 'const assert = () => {};');
}
