/** Installs the packages, and puts a bug's programs next to one version of its package. */
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { hasPackages, installPackages } from '../../scenarios/engine/input/pinned-packages.ts';

/** Relative to the package folder, which `npm run` makes the current one. */
const source = 'dev/real-bugs';
const out = 'real-bugs-out';
const installed = join(out, 'packages');
const packages = join(source, 'packages');

export function isInstalled(): boolean {
  return hasPackages(packages, installed);
}

/**
 * Installs all versions side by side, under aliases such as `pg-8.9.0`.
 * @returns false if a signal ended npm
 * @throws InputError CANNOT_INSTALL
 */
export function install(): boolean {
  return installPackages(packages, installed);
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
