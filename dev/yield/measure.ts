/** Runs planted bugs in the scenarios of the catalogue, and writes down each outcome at once. */
import { plant, type PlantedBug } from '../../scenarios/bugs/bug.ts';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import { tuneEngine } from '../../scenarios/engine/campaign/engine.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';
import { cpuSeconds } from '../mutants/job.ts';
import { nextRun } from './next-run.ts';
import { appendSample, readSamples } from './samples.ts';

/** Each run has a seed of its own. Seed 1 is not varied, and the low ones are those that tests know. */
const FIRST_SEED = 700_000;

/** Adds to the samples in the file, until the process has used so much CPU time. */
export function measure(bugs: readonly PlantedBug[], file: string, cpuSecondsMax: number): void {
  tuneEngine();
  const scenarios = catalogue.map(({ scenario }) => scenario);
  const samples = readSamples(file);
  while (cpuSeconds() < cpuSecondsMax) {
    const { bug, scenario } = nextRun(bugs, scenarios, samples);
    const seed = FIRST_SEED + samples.length;
    const before = cpuSeconds();
    const { findings } = runSeed(plant(scenario, bug), seed, { withTimeline: false });
    const cpuMs = Math.round(1_000 * (cpuSeconds() - before));
    const sample = {
      bug: bug.id,
      scenario: scenario.name,
      seed,
      cpuMs,
      caughtBy: findings[0]?.property ?? null,
    };
    samples.push(sample);
    appendSample(file, sample);
  }
}
