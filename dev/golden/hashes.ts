/**
 * Computes the committed hashes of plans and runs. If the hash of a plan differs, old seeds now mean other
 * runs. If the hash of a run differs, the system or the world behaves differently. Both must be the same on
 * every supported version of Node, on any machine.
 */
import { createHash } from 'node:crypto';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import { seedEpoch } from '../../scenarios/engine/author/draw-plan.ts';
import type { Scenario } from '../../scenarios/engine/author/scenario.ts';
import type { SeedResult } from '../../scenarios/engine/run/run-contract.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';

/** Seeds whose plans are hashed: the first ones, and the largest possible one. */
const planSeeds = [1, 2, 3, Number.MAX_SAFE_INTEGER] as const;
/** Seeds whose runs are hashed; only a few, because each has to run. */
const runSeeds = [1, 2, 3, 4] as const;

/** The epoch, then one line for each scenario of the catalogue with the hashes of its plans. */
export function planHashes(): string {
  const lines = catalogue.map(({ name, scenario }) => {
    const hashes = planSeeds.map((seed) => {
      // The stored hashes have this field under the name that repro files of schema 1 have.
      const plan = JSON.stringify(scenario.plan(seed)).replace('"faultPhaseUs"', '"weatherUs"');
      return createHash('sha256').update(plan).digest('hex').slice(0, 12);
    });
    return `${name} ${hashes.join(' ')}`;
  });
  return `${[`seedEpoch ${seedEpoch}`, ...lines].join('\n')}\n`;
}

const hashedRuns = (scenario: Scenario): readonly SeedResult[] =>
  runSeeds.map((seed) => runSeed(scenario, seed));

/** The trace hashes of a scenario's runs in one line. */
const runLine = (name: string, runs: readonly SeedResult[]): string =>
  `${name} ${runs.map(({ hash }) => hash).join(' ')}`;

export function runHashes(): string {
  const lines = catalogue.map(({ name, scenario }) => runLine(name, hashedRuns(scenario)));
  return `${lines.join('\n')}\n`;
}

/** The lines that differ between two files of hashes, as `- committed` and `+ now`. */
export function differences(committed: string, now: string): readonly string[] {
  const before = committed.split('\n');
  const after = now.split('\n');
  const lines: string[] = [];
  for (let i = 0; i < Math.max(before.length, after.length); i += 1) {
    if (before[i] === after[i]) continue;
    if (before[i] !== undefined && before[i] !== '') lines.push(`- ${before[i]!}`);
    if (after[i] !== undefined && after[i] !== '') lines.push(`+ ${after[i]!}`);
  }
  return lines;
}
