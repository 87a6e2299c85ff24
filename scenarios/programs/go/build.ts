/** Builds a Go program once, and keeps the binary until one of its files or its Go changes. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { GoBinary } from '../../../sim/programs/index.ts';
import { ownWork } from '../../../sim/heartbeat.ts';
import { withLock } from '../../../sim/platform/once.ts';
import { isIn, slashed } from '../../../sim/platform/real-paths.ts';
import { packageVersion } from '../../engine/project/build-identity.ts';
import { inPhase } from '../../engine/run/phases.ts';
import { writableCache } from '../schedule/cache.ts';
import { compile } from './compile.ts';
import { isOwn, listPackages, usesCgo, type GoPackage, type Packages } from './packages.ts';
import { ownFile, standardOverlay, type Overlay } from './standard-library.ts';
import type { GoTarget } from './target.ts';
import { findGo, type Toolchain } from './toolchain.ts';

export interface GoBuild extends GoBinary {
  /** The real folders of all packages outside the standard library. */
  readonly folders: readonly string[];
}

/** How long another thread waits for a build, before it takes its builder for dead. */
const PATIENCE_MS = 1_800_000;

/** By target. A failure is kept, too, so that no later seed repeats it. */
const builds = new Map<string, GoBuild | CannotRun>();

/**
 * Only the first call in a thread does any work.
 * @param beforeCompiling gets the version of Go. It is not called if the binary is in the cache
 * @throws CannotRun
 */
export function buildOf(target: GoTarget, beforeCompiling?: (version: string) => void): GoBuild {
  const built = builds.getOrInsertComputed(JSON.stringify(target), () => {
    try {
      const what = `the Go program in ${basename(target.folder)}`;
      return inPhase('set up', what, () => ownWork(() => build(target, beforeCompiling)));
    } catch (error) {
      if (error instanceof CannotRun) return error;
      throw error;
    }
  });
  if (built instanceof CannotRun) throw built;
  return built;
}

function build(target: GoTarget, beforeCompiling?: (version: string) => void): GoBuild {
  const cache = join(writableCache(), 'go');
  mkdirSync(cache, { recursive: true });
  const go = findGo(target.folder, cache);
  const { args } = target;
  const standard = standardOverlay(go);
  const packages = listPackages(go, args, 'linux/amd64');
  const main = mainOf(packages, target);
  const prefix = `${digestOf([JSON.stringify(target)])}-`;
  const file = join(cache, `${prefix}${digestOf(inputsOf(go, standard, packages))}.wasm`);
  const make = (): void => {
    if (existsSync(file)) return;
    beforeCompiling?.(go.version);
    const binary = join(cache, `new-${prefix}${process.pid}`);
    compile({ go, args, packages, standard, binary });
    for (const old of readdirSync(cache).filter((name) => name.startsWith(prefix) && name.endsWith('.wasm')))
      rmSync(join(cache, old), { force: true });
    renameSync(binary, file);
  };
  if (!existsSync(file)) withLock(file, make, PATIENCE_MS);
  const all = [...packages.values()];
  const own = all
    .filter(isOwn)
    .map(({ ImportPath, Dir = '' }): [string, string] => [ImportPath, slashed(Dir)]);
  return {
    version: go.version,
    file,
    glue: join(go.root, 'lib', 'wasm', 'wasm_exec.js'),
    // Files that are named one by one belong to no package.
    ownFolders: new Map([...own, ['.', slashed(main.Dir ?? '')]]),
    packagesWithCgo: () => all.filter(usesCgo).map(({ ImportPath }) => ImportPath),
    folders: all.flatMap(({ Dir }) => Dir ?? []),
  };
}

function mainOf(packages: Packages, { folder }: GoTarget): GoPackage {
  const main = [...packages.values()].at(-1);
  if (main !== undefined && (main.Name ?? 'main') === 'main') return main;
  throw new CannotRun(
    'BAD_START',
    `The Go package in ${folder} is a library, and not a program.`,
    'Name a package main that starts one replica, such as ./cmd/server.',
  );
}

/** All that decides the binary. A version stands for the files of a downloaded module. */
function inputsOf(go: Toolchain, standard: Overlay, packages: Packages): (string | Buffer)[] {
  const ofPackage = (one: GoPackage): (string | Buffer)[] => {
    const { Dir = '', Module, GoFiles = [], IgnoredGoFiles = [], EmbedFiles = [] } = one;
    const names = isIn(slashed(Dir), slashed(go.moduleCache))
      ? []
      : [...GoFiles, ...IgnoredGoFiles, ...EmbedFiles];
    const files = [...names.map((name) => join(Dir, name)), ...(isOwn(one) ? [Module?.GoMod ?? ''] : [])];
    return [JSON.stringify(one), ...files.filter(existsSync).map((file) => readFileSync(file))];
  };
  const ours = [...standard.values(), ownFile('unix/stormglass_js.go')].map(String);
  const settings = [
    packageVersion(),
    go.version,
    go.settings,
    go.moduleFile === null ? '' : readFileSync(go.moduleFile),
  ];
  return [...settings, ...ours, ...[...packages.values()].flatMap(ofPackage)];
}

function digestOf(parts: readonly (string | Buffer)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${part.length} `).update(part);
  return hash.digest('hex').slice(0, 16);
}
