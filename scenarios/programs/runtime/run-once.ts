/** Runs one world of programs, and checks it. */
import assert from 'node:assert';
import type { Finding } from '../../../properties/finding.ts';
import type { LedTo } from '../../engine/run/what-led-to.ts';
import { aroundPlan } from './around-plan.ts';
import { checkedRun } from './checked-run.ts';
import type { SteeredRun, SteeredWorld } from './steerer.ts';
import { explainPrograms } from './timeline.ts';
import type { Scenario, ScenarioPlan, RunOptions, SeedResult, Run } from '../types.ts';

export function runOnce(run: Run): SeedResult {
  const explain = (finding: Finding): LedTo => explainPrograms(run, finding);
  return aroundPlan(run, () => checkedRun(run, run.options.withTimeline !== false ? explain : undefined));
}

/** Runs a plan with `trials` once, and leaves the checks to the caller. */
export function runSteered(
  scenario: Scenario,
  seed: number,
  plan: ScenarioPlan,
  options: RunOptions,
): SteeredRun {
  return withSteeredWorld(options, (own) => runOnce({ scenario, seed, plan, options: own }));
}

/** @param run makes one run of a plan with `trials`, with the options that it gets */
export function withSteeredWorld(options: RunOptions, run: (own: RunOptions) => SeedResult): SteeredRun {
  const made: SteeredWorld[] = [];
  const result = run({ ...options, withTimeline: false, onSteered: (one) => made.push(one) });
  const [steered] = made;
  assert(steered !== undefined, 'a plan with trials has a steered world');
  return { result, steered };
}
