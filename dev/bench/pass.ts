/** Runs a world with several seeds, one after another, and measures how long it takes. */
import { sum } from 'd3-array';
import { addHashes, emptyHash } from '../../reports/result/campaign-hash.ts';
import type { Scenario } from '../../scenarios/engine/author/scenario.ts';
import type { SeedResult } from '../../scenarios/engine/run/run-contract.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';

export interface Pass {
  readonly results: readonly SeedResult[];
  readonly virtualS: number;
  /** Set-up and all online checks are included, the check after a run is not. */
  readonly wallS: number;
  readonly checkS: number;
  /** Processor time of this process, check included. Time in which other processes run does not count. */
  readonly cpuMs: number;
  /** The sum of the seeds' hashes, as in a campaign. */
  readonly hash: string;
}

/** Runs seeds 1 … `seeds`. */
export function runSeeds(world: Scenario, seeds: number): Pass {
  const results: SeedResult[] = [];
  const cpu = process.cpuUsage();
  const beganMs = performance.now();
  for (let seed = 1; seed <= seeds; seed += 1) results.push(runSeed(world, seed));
  const tookS = (performance.now() - beganMs) / 1e3;
  const { user, system } = process.cpuUsage(cpu);
  const checkS = sum(results, ({ checkMs }) => checkMs) / 1e3;
  return {
    results,
    virtualS: sum(results, ({ virtualUs }) => virtualUs) / 1e6,
    wallS: tookS - checkS,
    checkS,
    cpuMs: (user + system) / 1e3,
    hash: results.reduce((all, { hash }) => addHashes(all, hash), emptyHash),
  };
}

export function speedOf({ virtualS, wallS }: Pass): number {
  return virtualS / wallS;
}

/** Adds up a number of each run, and divides it by the virtual seconds. */
export function perVirtualSecond({ results, virtualS }: Pass, of: (result: SeedResult) => number): number {
  return sum(results, of) / virtualS;
}

/** The violated properties, and whether passes over the same seeds differ. */
export function violationsOf({ name }: Scenario, passes: readonly Pass[]): string[] {
  const hashes = new Set(passes.map(({ hash }) => hash));
  return [
    ...passes[0]!.results.flatMap(({ seed, findings }) =>
      findings.map(({ property, message }) => `${name}, seed ${seed}: ${property}: ${message}`),
    ),
    ...(hashes.size > 1 ? [`the same seeds have the same hash; there were ${[...hashes].join(', ')}`] : []),
  ];
}
