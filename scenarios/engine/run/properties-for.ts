/** Decides which properties judge a run. One whose assumption the plan breaks is switched off. */
import type { Assumption, Property } from '../../../properties/property.ts';
import { driftOf } from '../../../sim/nemesis/clocks.ts';
import { type Episode, type WorldPlan } from '../../../sim/plan.ts';
import { isAtEnd } from '../author/at-end.ts';
import { isMinority } from '../author/draw-plan.ts';
import { startOf } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { settlesFromUs } from '../author/settle-plan.ts';
import type { Run } from './system-runtime.ts';

/** Whether the plan keeps every clock within ρ. */
function driftStaysWithin(plan: WorldPlan, rhoPpm: number): boolean {
  const drifts = plan.episodes.filter((episode) => driftOf(episode) !== 0);
  return plan.clocks.every((clock, host) => {
    // A selector may choose any server, and a trigger may fire at any time after it is armed.
    const mine = drifts.filter(({ target }) =>
      'hosts' in target ? target.hosts.includes(host) : host < plan.servers,
    );
    return [null, ...mine].every((start) => {
      let up = clock.driftPpm;
      let down = clock.driftPpm;
      for (const episode of mine) {
        if (start === null || !overlaps(episode, startOf(start))) continue;
        up += Math.max(0, driftOf(episode));
        down += Math.min(0, driftOf(episode));
      }
      return up <= rhoPpm && down >= -rhoPpm;
    });
  });
}

function overlaps(episode: Episode, instant: number): boolean {
  const from = startOf(episode);
  const to = 'atUs' in episode.when ? from + episode.durationUs : Infinity;
  return from <= instant && instant < to;
}

/** Whether damage hits only a minority of each group. Plans edited by hand may violate that. */
function damageStaysWithin(scenario: Scenario, { world: plan, groups }: ScenarioPlan): boolean {
  const damaging = scenario.faults.filter((fault) => fault.damages === true).map((fault) => fault.id);
  const episodes = plan.episodes.filter((episode) => damaging.includes(episode.fault));
  const all = [...Array(plan.servers).keys()];
  const hit = new Set(episodes.flatMap(({ target }) => ('hosts' in target ? target.hosts : all)));
  return isMinority(
    [...hit].filter((host) => plan.atlas?.includes(host)),
    plan.servers,
    groups,
  );
}

export interface ChosenProperties {
  readonly on: readonly Property[];
  /** The ids of those that cannot check this run. */
  readonly off: readonly string[];
}

/** Separates the properties that apply to this plan from those whose assumptions it violates. */
export function propertiesFor(
  { scenario, plan, options }: Run,
  all: readonly Property[] = scenario.properties,
): ChosenProperties {
  const broken = new Set<Assumption>();
  if (!driftStaysWithin(plan.world, scenario.rhoPpm)) broken.add('drift<=rho');
  if (!damageStaysWithin(scenario, plan)) broken.add('damage<=f');
  const on: Property[] = [];
  const off: string[] = [];
  for (const property of all) {
    // Plans of old repros may not name the function.
    const isAsked = !isAtEnd(property) || plan.atEnd?.includes(property.calls) === true;
    const judgesHistory = property.id.startsWith('linearizable-');
    const isCut =
      property.settleMs !== undefined ? settlesFromUs(plan) === null : plan.world.schedule !== undefined;
    if (!isAsked || property.assumes.some((assumption) => broken.has(assumption))) off.push(property.id);
    else if (options.judgeHistory !== false || !judgesHistory)
      on.push(!isCut || judgesHistory ? property : withoutEnd(property, off));
  }
  return { on, off };
}

/**
 * A run that follows a schedule is cut off after some events, and a shrunk one may have no time to settle.
 * What must hold in the end need not hold yet.
 * @param off receives the property's id if it says something of the end
 */
function withoutEnd(property: Property, off: string[]): Property {
  return {
    ...property,
    watch(context) {
      const { on, end } = property.watch(context);
      if (end !== undefined) off.push(property.id);
      return { on };
    },
  };
}
