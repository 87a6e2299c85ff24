/** Finds the package that an addon belongs to. All paths here are real. */
import { dirname } from 'node:path';
import type { Manifest } from '../../checkout/packages.ts';
import { packageOf } from '../../checkout/packages.ts';
import type { Program } from '../../program/program.ts';

interface Described extends Manifest {
  readonly os?: unknown;
  readonly cpu?: unknown;
  readonly optionalDependencies?: object;
  readonly peerDependenciesMeta?: object;
}

const platform = /-(linux|darwin|win32|freebsd).*/;

/**
 * The names that allow an addon, the usual one first. A build for one platform, such as
 * `@img/sharp-linux-x64`, belongs to the package that has it as an optional dependency.
 * @param callers the files on the stack, the innermost first
 */
export function namesOfAddon(file: string, callers: readonly string[]): readonly string[] {
  const { name, os, cpu } = manifestOf(file);
  const installed = /.*\/node_modules\/((?:@[^/]+\/)?[^./][^/]*)\//.exec(file)?.[1];
  const own = [installed ?? [], name ?? []].flat();
  if (name === undefined || (os === undefined && cpu === undefined && !platform.test(name))) return own;
  const owner = callers.map(manifestOf).find((one) => name in (one.optionalDependencies ?? {}));
  return [owner?.name ?? [], name.replace(platform, ''), own].flat();
}

/** Whether a package that asks for this one says that it works without it, as ws does of bufferutil. */
export function isOptional(name: string, callers: readonly string[]): boolean {
  const packages = callers.filter((file) => file.includes('/node_modules/')).map(manifestOf);
  return packages.some((one) => name in { ...one.optionalDependencies, ...one.peerDependenciesMeta });
}

/** Folders inside a package may have a `package.json` without a name. */
function manifestOf(file: string): Described {
  const found = packageOf(file);
  if (found === null) return {};
  const isTop = found.manifest.name !== undefined || found.folder === dirname(found.folder);
  return isTop ? found.manifest : manifestOf(found.folder);
}

/** The names in its `addons` are listed, because one of them may be misspelt. */
export function adviceForAddon(
  name: string,
  { addons = [], isClient }: Pick<Program, 'addons' | 'isClient'>,
): string {
  const key = /^\w+$/.test(name) ? name : `'${name}'`;
  const [place, subject] =
    isClient === true
      ? ['the option client: { run, … } of services()', 'The client']
      : ['its service', 'Its service'];
  const allow =
    addons.length === 0
      ? `Allow it in ${place} with addons: ['${name}']`
      : `${subject} allows only ${addons.map((one) => `'${one}'`).join(', ')}. Add '${name}' to its addons`;
  return `${allow}, or replace it with modules: { ${key}: './stand-in.js' }.`;
}

export function adviceForBrokenAddon(name: string): string {
  return `See whether Node itself can load ${name} on this machine, or replace it with the option modules of its service.`;
}
