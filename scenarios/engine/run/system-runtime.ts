/**
 * The seam between the engine and other kinds of systems. The engine itself runs synchronous processes, such
 * as the Raft core. A system whose processes need more, as ordinary Node programs do, brings a runtime. The
 * engine then hands over whole runs, and the runtime builds them from the parts in this folder.
 */
import type { Finding } from '../../../properties/finding.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import type { RunOptions, SeedResult } from './run-contract.ts';
import type { VerifyOptions, Verification } from './verify-run.ts';
import type { LedTo } from './what-led-to.ts';

/** All that decides one run. */
export interface Run {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly plan: ScenarioPlan;
  readonly options: RunOptions;
}

export interface SystemRuntime {
  /** Makes the run and checks it, as `runSeed` does. */
  run(run: Run): SeedResult;
  /** Repeats the run, and returns what led to its finding, as `explainSeed` does. */
  explain(run: Run, finding: Finding): LedTo;
  /** Checks that the run is deterministic, as `verifyRun` does. */
  verify(run: Run, options: VerifyOptions): Verification;
}
