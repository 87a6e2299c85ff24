/** The thread that runs the catalogue on an instrumented core. `bundleWith` makes a script of this file. */
import { parentPort, workerData } from 'node:worker_threads';
import type { SeedResult } from '../../scenarios/engine/run/run-contract.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';
import { variedBySeed } from '../../scenarios/bugs/catch.ts';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import { cpuSeconds, type HuntMessage, type Task } from './job.ts';
import type { Surveyed } from './reaching-runs.ts';

/** Stryker's instrumented code counts here how often it has passed each switch. */
interface Instrumentation {
  readonly mutantCoverage?: { static: Record<string, number> };
}

const post = (message: HuntMessage): void => parentPort?.postMessage(message);

/** Returns the counts since the last call. */
function takeHits(): Record<string, number> {
  const coverage = (globalThis as { __stryker__?: Instrumentation }).__stryker__?.mutantCoverage;
  if (coverage === undefined) return {};
  const hits = coverage.static;
  coverage.static = {};
  return hits;
}

function run(scenario: string, seed: number): SeedResult {
  post({ kind: 'started', scenario, seed });
  const onProgress = (): void => post({ kind: 'alive' });
  return runSeed(variedBySeed(scenario), seed, { withTimeline: false, onProgress });
}

function survey(seeds: number): void {
  const whileLoading = takeHits();
  const surveyed: Surveyed[] = [];
  for (let seed = 1; seed <= seeds; seed += 1) {
    for (const { name: scenario } of catalogue) {
      const before = cpuSeconds();
      const { hash, findings } = run(scenario, seed);
      if (findings[0] !== undefined) return post({ kind: 'violated', property: findings[0].property });
      const hits = { ...whileLoading, ...takeHits() };
      surveyed.push({ scenario, seed, hash, hits, cpuSeconds: cpuSeconds() - before });
    }
  }
  post({ kind: 'surveyed', surveyed });
}

/** Repeats the runs until a violation. The process ends this thread if the time is up before. */
function hunt(runs: readonly Surveyed[]): void {
  for (const unmutated of runs) {
    const { hash, findings } = run(unmutated.scenario, unmutated.seed);
    if (findings[0] !== undefined) return post({ kind: 'violated', property: findings[0].property });
    post({ kind: 'passed', hasChanged: hash !== unmutated.hash });
  }
  post({ kind: 'survived' });
}

const task = workerData as Task;
if (task.kind === 'hunt') hunt(task.runs);
else survey(task.seeds);
