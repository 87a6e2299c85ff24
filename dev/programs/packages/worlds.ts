/**
 * Programs that use npm packages in typical ways. Each file of this folder runs in its own world. Most need
 * only one host and connect to themselves; these must print the same as on Node.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { compareVersions, runningVersion } from '../../../sim/platform/node-version.ts';
import { scenario } from '../../../scenarios/programs/scenario.ts';
import type { Scenario } from '../../../scenarios/engine/author/scenario.ts';
import { inMacrotask } from '../../../scenarios/engine/run/macrotask.ts';
import type { RunOptions, SeedResult } from '../../../scenarios/engine/run/run-contract.ts';
import { runSeed } from '../../../scenarios/engine/run/run-seed.ts';
import { postgres } from '../../../scenarios/programs/servers/postgres.ts';
import { redis } from '../../../scenarios/programs/servers/redis.ts';
import { services } from '../../../scenarios/programs/services/services.ts';
import { atFixedPath } from './fixed-path.ts';

type Services = Parameters<typeof services>[0];

/** Relative to the project's folder, because these programs are not built. */
export const folder = resolve('dev/programs/packages');

/** Other hosts that a program needs, by their names. */
const otherHosts: { readonly [program: string]: Services } = {
  bullmq: { redis: redis() },
  'bullmq-sandboxed': { redis: redis() },
  'bullmq-threads': { redis: redis() },
  ioredis: { redis: redis() },
  'node-redis': { redis: redis() },
  pg: { db: postgres() },
  'pg-random': { db: postgres() },
  redlock: { redis: { ...redis(), replicas: 3 } },
};

/** All programs. One that needs more than Node 20 names that version in its first line. */
export const allNames: readonly string[] = ['', 'newer/'].flatMap((part) =>
  readdirSync(resolve(folder, part))
    .filter((file) => file.endsWith('.mjs'))
    .map((file) => part + file.slice(0, -'.mjs'.length))
    .sort((a, b) => (a < b ? -1 : 1)),
);

/** Those that the running Node can run. */
export const names: readonly string[] = allNames.filter(
  (name) => compareVersions(nodeOf(name) ?? '20', runningVersion) <= 0,
);

function nodeOf(name: string): string | undefined {
  return /^\/\/ Node ([\d.]+)/.exec(readFileSync(resolve(folder, `${name}.mjs`), 'utf8'))?.[1];
}

/** Runs the first seed of a program. */
export function runProgram(name: string, options: RunOptions = {}): Promise<SeedResult> {
  const run = (from: string): Promise<SeedResult> =>
    inMacrotask(() => runSeed(worldOf(name, from), 1, options));
  return name.startsWith('bullmq') ? atFixedPath(folder, ['bullmq', 'ioredis'], run) : run(folder);
}

function worldOf(name: string, from: string): Scenario {
  const hosts = { program: `./${name}.mjs`, ...otherHosts[name] };
  const node = nodeOf(name);
  return scenario({
    name: name.replace('/', '-'),
    nodes: hostsOf(hosts),
    durationMs: 10_000,
    properties: [],
    process: services(hosts, { from, ...(node !== undefined && { node }) }),
  });
}

function hostsOf(given: Services): number {
  return Object.values(given).reduce(
    (sum, one) => sum + (typeof one === 'string' ? 1 : ((one as { replicas?: number }).replicas ?? 1)),
    0,
  );
}
