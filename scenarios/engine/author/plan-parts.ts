/** Reads parts of plans, and replaces them. */
import { restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import type { Decision, Episode, Resolution, WorldPlan } from '../../../sim/plan.ts';
import type { Range, Scenario, ScenarioPlan } from './scenario.ts';

export function withWorld(plan: ScenarioPlan, change: Partial<WorldPlan>): ScenarioPlan {
  return { ...plan, world: { ...plan.world, ...change } };
}

/** Adds decisions about single messages to those that the plan has. */
export function withDecisions(plan: ScenarioPlan, more: readonly Decision[]): ScenarioPlan {
  return { ...plan, decisions: [...(plan.decisions ?? []), ...more] };
}

/** The plan of a seed, or that of its second run, which differs only in its world. */
export function planOf(
  scenario: Scenario,
  { seed, secondWorld }: { readonly seed: number; readonly secondWorld?: object | undefined },
): ScenarioPlan {
  const plan = scenario.plan(seed);
  return secondWorld === undefined ? plan : withWorld(plan, secondWorld);
}

/** The faults that a scenario drew, without the one that healing a quorum needs. */
export function faultsOf({ world }: ScenarioPlan): readonly Episode[] {
  return world.episodes.filter((episode) => episode.fault !== restCutOff.id);
}

/** The earliest time at which an episode begins. */
export function startOf({ when }: Episode): number {
  return 'atUs' in when ? when.atUs : when.afterUs;
}

/** When and where an episode struck; null if it did not. */
export function strikeOf(
  { id, when, target }: Episode,
  resolutions: readonly Resolution[],
): { readonly fromUs: number; readonly hosts: readonly number[] } | null {
  const resolution = resolutions.find(({ episode }) => episode === id);
  if (resolution !== undefined) {
    return resolution.hosts.length === 0 ? null : { fromUs: resolution.atUs, hosts: resolution.hosts };
  }
  return 'atUs' in when && 'hosts' in target ? { fromUs: when.atUs, hosts: target.hosts } : null;
}

/** The plan without faults after an instant. Before it, the run stays the same. */
export function calmFrom(atUs: number, plan: ScenarioPlan, resolutions: readonly Resolution[]): ScenarioPlan {
  const episodes = plan.world.episodes.flatMap((episode) => {
    const strike = strikeOf(episode, resolutions);
    if (strike === null || strike.fromUs > atUs) return [];
    return [{ ...episode, durationUs: Math.min(episode.durationUs, atUs + 1 - strike.fromUs) }];
  });
  return withWorld(plan, { episodes });
}

export function leastOf(range: Range): number {
  return typeof range === 'number' ? range : range[0];
}

/** Whether its author has written the run, with `exactly()`. */
export function isHandWritten({ minSeeds }: Scenario): boolean {
  return minSeeds === Number.MAX_SAFE_INTEGER;
}

/** A plan with the scenario's usual load. That of seed 1 may have trials instead. */
export function usualPlanOf(scenario: Scenario): ScenarioPlan {
  return scenario.usualPlan?.() ?? scenario.plan(1);
}

/** The plan without its faults, on a network that loses, copies and reorders nothing. */
export function withoutFaults(plan: ScenarioPlan): ScenarioPlan {
  const network = { ...plan.world.network, lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 };
  return withWorld({ ...plan, ...(plan.decisions && { decisions: [] }) }, { episodes: [], network });
}
