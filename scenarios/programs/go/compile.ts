/** Compiles a Go program to WebAssembly, and says which package stands in the way if that fails. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { basename, join } from 'node:path';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { candidatesOf, linuxOverlay, type Listings } from './linux-files.ts';
import { doesNotBuild, firstLines, importChain, listPackages, usesCgo, type Packages } from './packages.ts';
import { misfit, type Overlay } from './standard-library.ts';
import type { Ran, Toolchain } from './toolchain.ts';

export interface Order {
  readonly go: Toolchain;
  /** The user's flags and the package, as for `go build`. */
  readonly args: readonly string[];
  /** The packages for `linux/amd64`. */
  readonly packages: Packages;
  readonly standard: Overlay;
  /** The file to write. */
  readonly binary: string;
}

/**
 * Without paths and commits in it, the binary is the same on each machine. Its memory decides a run's hash.
 */
const FLAGS = ['-trimpath', '-buildvcs=false'];

/** @throws CannotRun */
export function compile(order: Order): void {
  const { go, args, packages } = order;
  const listings: Listings = {
    'linux/amd64': packages,
    'linux/wasm': listPackages(go, args, 'linux/wasm'),
    'js/wasm': listPackages(go, args, 'js/wasm'),
  };
  // By package: the sets of files that have not failed yet.
  const left = new Map([...packages.keys()].map((path) => [path, candidatesOf(listings, path)]));
  for (;;) {
    const chosen = [...left.values()].flatMap(([first]) => first ?? []);
    const { overlay, moved } = linuxOverlay(go, chosen, listings['js/wasm']);
    const { hasFailed, errors } = build(order, new Map([...order.standard, ...overlay]), moved);
    if (!hasFailed) return;
    const failed = [...errors.matchAll(/^# (\S+)/gm)].map(([, path]) => path!);
    const hopeless = failed.find((path) => (left.get(path)?.length ?? 0) <= 1);
    const withoutFiles = [...left].find(([, sets]) => sets.length === 0)?.[0];
    if (failed.length === 0 || hopeless !== undefined)
      throw whyNotBuilt(order, hopeless ?? withoutFiles, errors);
    for (const path of failed) left.get(path)?.shift();
  }
}

function build({ go, args, binary }: Order, overlay: Overlay, moved: ReadonlyMap<string, string>): Ran {
  const folder = mkdtempSync(`${binary}-`);
  try {
    const written = [...overlay].map(([path, text], number): [string, string] => {
      const file = join(folder, `${number}.txt`);
      if (text !== null) writeFileSync(file, text);
      return [path, text === null ? '' : file];
    });
    const list = join(folder, 'overlay.json');
    writeFileSync(list, JSON.stringify({ Replace: Object.fromEntries([...moved, ...written]) }));
    const ran = go.run(['build', '-overlay', list, '-o', binary, ...FLAGS, ...args]);
    const nameOf = (_: string, number: string): string => basename(written[Number(number)]?.[0] ?? '');
    return { ...ran, errors: ran.errors.replaceAll(/\S*?(\d+)\.txt(?=:)/g, nameOf) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @param path of the package that has failed, if that is known */
function whyNotBuilt({ go, args, packages }: Order, path: string | undefined, errors: string): CannotRun {
  if (path !== undefined && !packages.has(path)) return misfit(go.version, firstLines(errors));
  // A package may compile without cgo, and then lack the names that its importer uses.
  const suspects = path === undefined ? [] : [path, ...(packages.get(path)?.Imports ?? [])];
  const withCgo = suspects.find((one) => packages.has(one) && usesCgo(packages.get(one)!));
  const forLinux = go.run(['build', '-o', devNull, ...args], 'linux/amd64');
  if (forLinux.hasFailed)
    return withCgo === undefined ? doesNotBuild(forLinux.errors) : needsCgo(packages, withCgo);
  return new CannotRun(
    'UNSUPPORTED',
    `${path === undefined ? 'The program' : named(packages, path)} compiles for Linux, but not for WebAssembly, in which Stormglass runs Go: ${firstLines(errors)}.`,
    'Leave that package out of this build, for example with a build tag.',
  );
}

function needsCgo(packages: Packages, path: string): CannotRun {
  return new CannotRun(
    'UNSUPPORTED',
    `${named(packages, path)} needs cgo, which cannot be simulated.`,
    'Replace it with a package in pure Go, or leave it out of this build with a build tag.',
  );
}

function named(packages: Packages, path: string): string {
  const importers = importChain(packages, path).slice(0, -1);
  return `The package ${path}${importers.length === 0 ? '' : ` (imported by ${importers.join(' → ')})`}`;
}
