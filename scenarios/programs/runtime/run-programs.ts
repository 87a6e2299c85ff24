/** Runs one seed of programs. */
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import type { RunOptions, SeedResult } from '../../engine/run/run-contract.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { following } from '../../engine/run/second-runs/follow-up.ts';
import type { Run } from '../../engine/run/system-runtime.ts';
import { endingAtEarlyRelease } from './early-release.ts';
import { checkingRefusals } from './refusals.ts';
import { runOnce } from './run-once.ts';
import { decidingTrials } from './trials.ts';

export function runPrograms(run: Run): SeedResult {
  const result = following([endingAtEarlyRelease, decidingTrials, checkingRefusals], runOnce)(run);
  const { unserved } = run.plan;
  return unserved === undefined ? result : { ...result, unserved };
}

/**
 * The plan that a replay of a seed shows. If its findings have runs of their own, that is the first of these.
 */
export function shownPlan(scenario: Scenario, seed: number, options: RunOptions = {}): ScenarioPlan {
  const plan = scenario.plan(seed);
  if (plan.trials === undefined) return plan;
  return runSeed(scenario, seed, { ...options, plan }).runs?.[0]?.plan ?? plan;
}
