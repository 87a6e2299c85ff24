/** Reads parts of plans, and replaces them. */
import { restCutOff } from '../../../sim/nemesis/partitions.ts';
import type { Episode, WorldPlan } from '../../../sim/plan.ts';
import type { Range, Scenario, ScenarioPlan } from './scenario.ts';

export function withWorld(plan: ScenarioPlan, change: Partial<WorldPlan>): ScenarioPlan {
  return { ...plan, world: { ...plan.world, ...change } };
}

/** The faults that a scenario drew, without the one that healing a quorum needs. */
export function faultsOf({ world }: ScenarioPlan): readonly Episode[] {
  return world.episodes.filter((episode) => episode.fault !== restCutOff.id);
}

/** The earliest time at which an episode begins. */
export function startOf({ when }: Episode): number {
  return 'atUs' in when ? when.atUs : when.afterUs;
}

export function leastOf(range: Range): number {
  return typeof range === 'number' ? range : range[0];
}

/** A plan with the scenario's usual load. That of seed 1 may have trials instead. */
export function usualPlanOf(scenario: Scenario): ScenarioPlan {
  return scenario.usualPlan?.() ?? scenario.plan(1);
}
