/** A backend of the usual size. Its packages take most of the time, also to load at each start. */
import { cpSync } from 'node:fs';
import { lostUpdates } from '../../../properties/programs/index.ts';
import { crashes } from '../../../sim/faults/nemesis/crashes.ts';
import { partitions } from '../../../sim/faults/nemesis/partitions.ts';
import { scenario } from '../../../scenarios/programs/scenario.ts';
import type { Scenario } from '../../../scenarios/engine/author/scenario.ts';
import { hasPackages, installPackages } from '../../../scenarios/engine/input/pinned-packages.ts';
import { inMacrotask } from '../../../scenarios/engine/run/macrotask.ts';
import type { SeedResult } from '../../../scenarios/engine/run/run-contract.ts';
import { runSeed } from '../../../scenarios/engine/run/run-seed.ts';
import { calls } from '../../../scenarios/programs/services/clients/calls.ts';
import { postgres } from '../../../scenarios/programs/servers/postgres.ts';
import { redis } from '../../../scenarios/programs/servers/redis.ts';
import { services } from '../../../scenarios/programs/services/services.ts';
import { heapFlags } from '../live-heap.ts';
import { breathe, figure, Interrupted } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';

export const name = 'application';
export const about =
  'Two replicas of a NestJS application with TypeORM on PostgreSQL and a BullMQ queue on Redis, under crashes and partitions, with traced requests: seeds 1–20 of 6 virtual seconds, once. Memory must not grow. The first use installs its packages in bench-out/.';
export const nodeFlags = heapFlags;

/** Relative to the package folder, which `npm run` makes the current one. */
const SOURCE = 'dev/bench/application';
const FOLDER = 'bench-out/application';
const SEEDS = 20;

interface Seed {
  readonly result: SeedResult;
  readonly cpuS: number;
  readonly residentMb: number;
}

export async function measure({ stop, onProgress }: Measuring): Promise<Measured> {
  await breathe(stop);
  onProgress('installing its packages');
  if (hasPackages(SOURCE, FOLDER)) cpSync(SOURCE, FOLDER, { recursive: true });
  else if (!installPackages(SOURCE, FOLDER)) throw new Interrupted();
  const world = orders();
  const seeds: Seed[] = [];
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    onProgress(`seed ${seed} of ${SEEDS}`);
    await breathe(stop);
    seeds.push(await inMacrotask(() => measureSeed(world, seed)));
  }
  const cpu = ({ cpuS }: Seed): number => cpuS;
  const memory = ({ residentMb }: Seed): number => residentMb;
  return {
    figures: [
      figure('first-seed', 'the first seed', 'cpuSeconds', seeds.slice(0, 1), cpu),
      figure('later-seed', 'a later seed', 'cpuSeconds', seeds.slice(1), cpu),
      figure('memory-early', 'after seeds 6–10', 'residentMegabytes', seeds.slice(5, 10), memory),
      figure('memory-late', 'after seeds 16–20', 'residentMegabytes', seeds.slice(-5), memory),
    ],
    violations: seeds.flatMap(({ result }) => problemsOf(result)),
  };
}

function orders(): Scenario {
  const env = { DATABASE_URL: 'postgres://app@db/app', REDIS_HOST: 'redis' };
  const customerOf = (client: number): string => `customer-${client}@example.com`;
  return scenario({
    name: 'bench/orders',
    clients: 3,
    durationMs: 6_000,
    process: services(
      { db: postgres(), redis: redis(), api: { run: './src/main.ts', replicas: 2, ready: true, env } },
      { client: './client.mjs', setup: [{ run: './src/migrate.ts', env }], from: FOLDER },
    ),
    workload: calls(
      {
        order: ({ client, random }) => ({
          customer: customerOf(client),
          product: 1 + random.below(50),
          count: 1,
        }),
        list: ({ client }) => ({ customer: customerOf(client) }),
      },
      { thinkMs: 200 },
    ),
    faults: [crashes(), partitions()],
    properties: [lostUpdates()],
  });
}

function measureSeed(world: Scenario, seed: number): Seed {
  const before = process.cpuUsage();
  const result = runSeed(world, seed, { withTimeline: false });
  const { user, system } = process.cpuUsage(before);
  return { result, cpuS: (user + system) / 1e6, residentMb: process.memoryUsage.rss() / 1048576 };
}

/** A run that ends early, or serves nobody, would look fast. */
function problemsOf({ seed, findings, unserved }: SeedResult): string[] {
  const problems = findings.map(({ property, message }) => `${property}: ${message}`);
  return [...problems, ...(unserved === undefined ? [] : ['no call succeeded'])].map(
    (one) => `seed ${seed}: ${one}`,
  );
}
