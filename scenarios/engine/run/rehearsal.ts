/**
 * A *rehearsal* is a recorded run from which a planner learns what a system usually does, such as the
 * requests that it sends and the times that they take. The planner can then aim faults at those steps.
 */
import type { Finding } from '../../../properties/finding.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { runSeed } from './run-seed.ts';
import { recorderOf } from './what-led-to.ts';
import type { RunOptions } from './run-contract.ts';

export interface Rehearsal {
  readonly record: RunRecord;
  readonly findings: readonly Finding[];
}

interface RehearsalOptions extends RunOptions {
  /** Whether each step gets its call stack, which makes the run slower. */
  readonly wantsStacks: boolean;
}

export function rehearse(
  scenario: Scenario,
  plan: ScenarioPlan,
  { wantsStacks, ...options }: RehearsalOptions,
): Rehearsal {
  const { seed } = plan.world;
  const recorder = recorderOf(scenario, plan);
  recorder.wantsStacks = wantsStacks;
  const { findings } = runSeed(scenario, seed, {
    onProgress: heartbeat,
    ...options,
    plan,
    recorder,
    withTimeline: false,
  });
  return { record: recorder.record(scenario.name, seed, plan.world), findings };
}
