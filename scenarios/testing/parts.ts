/**
 * What a lower layer adds to tests that run scenarios in their own thread. The layer's entry of the package
 * sets these, so they are there whenever a test has one of its scenarios.
 */
import type { Finding } from '../../properties/finding.ts';
import type { ScenarioTally } from '../../reports/result/tally.ts';
import type { Scenario, ScenarioPlan } from '../engine/author/scenario.ts';
import { pageOfRun } from '../engine/replay/page-of-run.ts';
import type { Pinned } from '../engine/replay/repro-fit.ts';
import { runAloud } from '../engine/run/run-aloud.ts';
import type { SeedResult } from '../engine/run/run-contract.ts';
import type { Explained, ExplainOptions } from '../../reports/timeline/explanation.ts';

export interface TestParts {
  runSeed(scenario: Scenario, seed: number): SeedResult;
  /** Calls `work`, which makes many runs. A test's own thread has nobody else who stops an endless one. */
  guard(scenario: Scenario, work: () => void): void;
  /** The plan that the page of a seed shows. */
  shownPlan(scenario: Scenario, seed: number): ScenarioPlan;
  readonly pageOfRun: typeof pageOfRun;
  /** Looks for the cause. Null: experiments cannot explain such a run. */
  explain(scenario: Scenario, run: Pinned, finding: Finding, options: ExplainOptions): Explained | null;
  /** Sentences about what the runs have left out, for a test that passes. */
  warnings(scenario: Scenario, tally: ScenarioTally): Promise<readonly string[]>;
  /** The same for a test whose runs have tested too little. */
  whyUntested(tally: ScenarioTally): readonly string[];
  /** Whether the run is undecided until its scenario is changed. */
  lacksChoice(result: SeedResult): boolean;
}

export const testParts: TestParts = {
  runSeed: runAloud,
  guard: (_, work) => work(),
  shownPlan: (scenario, seed) => scenario.plan(seed),
  pageOfRun,
  explain: () => null,
  warnings: () => Promise.resolve([]),
  whyUntested: () => [],
  lacksChoice: () => false,
};
