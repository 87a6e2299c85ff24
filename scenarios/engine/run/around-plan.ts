/** Sets up the thread for the worlds of a plan, and cleans up after them. */
import { countingListeners } from '../../../sim/guest/index.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { runtimeOf } from '../runtimes/runtime-of.ts';
import { hasRounds } from './afterwards.ts';

export function aroundPlan<T>({ system }: Scenario, plan: ScenarioPlan, work: () => T): T {
  const run = (): T => runtimeOf(system).aroundRun(work);
  return hasRounds(plan) ? countingListeners(run) : run();
}
