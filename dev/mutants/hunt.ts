/** The thread that runs the catalogue on an instrumented core. `bundleWith` makes a script of this file. */
import { parentPort, workerData } from 'node:worker_threads';
import type { SeedResult } from '../../scenarios/engine/run/run-contract.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';
import { variedBySeed } from '../../scenarios/bugs/catch.ts';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import { cpuSeconds, type HuntMessage, type Run, type Task } from './job.ts';
import { nextTurn, type Surveyed, type Turn } from './turns.ts';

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

function survey(runs: readonly Run[]): void {
  const whileLoading = takeHits();
  const surveyed: Surveyed[] = [];
  for (const { scenario, seed } of runs) {
    const before = cpuSeconds();
    const { hash, findings } = run(scenario, seed);
    if (findings[0] !== undefined) return post({ kind: 'violated', property: findings[0].property });
    const hits = { ...whileLoading, ...takeHits() };
    const families = variedBySeed(scenario).properties.flatMap(({ family }) => family ?? []);
    surveyed.push({ scenario, families, hash, hits, cpuSeconds: cpuSeconds() - before });
  }
  post({ kind: 'surveyed', surveyed });
}

/** Runs seeds until a violation. The process ends this thread when the time is up. */
function hunt(switchedOn: string, turns: readonly Turn[]): void {
  for (;;) {
    const turn = nextTurn(turns);
    const before = cpuSeconds();
    turn.seeds += 1;
    const { hash, findings } = run(turn.scenario, turn.seeds);
    if (findings[0] !== undefined) return post({ kind: 'violated', property: findings[0].property });
    turn.cpuSeconds += cpuSeconds() - before;
    if (switchedOn in takeHits()) turn.reaches = true;
    if (turn.seeds === 1) turn.differs = hash !== turn.hash;
    post({ kind: 'passed', turn });
  }
}

const task = workerData as Task;
if (task.kind === 'hunt') hunt(task.switchedOn, task.turns);
else
  survey(task.only === undefined ? catalogue.map(({ name }) => ({ scenario: name, seed: 1 })) : [task.only]);
