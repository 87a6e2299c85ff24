/** For `init app`: the native addons that work in a simulation, and the packages that get a stub. */
import { installedFor, packagesOf } from '../../programs/project/manifest.ts';
import type { Reading } from './read-app.ts';

/** Addons run outside the simulation. These are known to work. */
export const workingAddons = [
  ...['bcrypt', 'argon2', '@node-rs/argon2'],
  ...['sharp', '@swc/core', '@css-inline/css-inline', 'next'],
  ...['@parcel/watcher', 'canvas'],
];

interface StandIn {
  readonly module: string;
  /** A package that it loads, besides the one that it replaces. */
  readonly needs?: string;
}

const standIns: readonly (StandIn & { readonly names: readonly string[] })[] = [
  // `bcryptjs` is no addon, but at its usual cost it takes most of a seed's time.
  { names: ['bcrypt', 'bcryptjs', '@node-rs/bcrypt'], module: './bcrypt.cjs', needs: 'bcryptjs' },
  { names: ['argon2', '@node-rs/argon2'], module: './argon2.cjs', needs: 'hash-wasm' },
  // The clients of a run would use up a limit in seconds, and the code mostly fixes its number.
  { names: ['express-rate-limit'], module: './express-rate-limit.cjs' },
  { names: ['@fastify/rate-limit'], module: './fastify-rate-limit.cjs' },
  { names: ['@nestjs/throttler'], module: './throttler.cjs' },
];

/** Whether the project or one of its dependencies needs this package. */
export function isUsed({ project, manifest }: Reading, name: string): boolean {
  const needs = (parent: string): boolean =>
    name in (installedFor(project, parent)?.manifest.dependencies ?? {});
  return packagesOf(manifest).includes(name) || Object.keys(manifest.dependencies).some(needs);
}

export function findStandIns(reading: Reading): (StandIn & { readonly name: string })[] {
  // A stand-in that wraps its package finds only those of the project itself.
  const isReplaced = (name: string, { needs }: StandIn): boolean =>
    needs === undefined ? packagesOf(reading.manifest).includes(name) : isUsed(reading, name);
  return standIns.flatMap(({ names, ...rest }) =>
    names.filter((name) => isReplaced(name, rest)).map((name) => ({ name, ...rest })),
  );
}
