/** Runs one seed of programs. */
import { runSeed } from '../../engine/run/run-seed.ts';
import { following } from '../../engine/run/second-runs/follow-up.ts';
import { endingAtEarlyRelease } from './early-release.ts';
import { checkingRefusals } from './refusals.ts';
import { runOnce } from './run-once.ts';
import { decidingTrials } from './trials.ts';
import type { Scenario, ScenarioPlan, RunOptions, SeedResult, Run } from '../types.ts';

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
