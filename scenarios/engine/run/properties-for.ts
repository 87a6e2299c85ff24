/** Decides which properties check a run. One whose assumption the plan breaks is switched off. */
import type { Assumption, Property, WatchContext } from '../../../properties/property.ts';
import { isAtEnd } from '../author/at-end.ts';
import { driftStaysWithin } from '../author/conditions.ts';
import { isMinority } from '../author/draw-plan.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { settlesFromUs } from '../author/settle-plan.ts';
import { asksForSpeed } from '../author/vary.ts';
import type { Run } from './system-runtime.ts';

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

/** A stored plan does not call the function of an `atEnd` property that the scenario has got since. */
function isAskedFor(property: Property, { atEnd = [] }: ScenarioPlan): boolean {
  return !isAtEnd(property) || atEnd.includes(property.calls);
}

/** Separates the properties that apply to this plan from those whose assumptions it violates. */
export function propertiesFor(
  { scenario, plan, options }: Run,
  all: readonly Property[] = scenario.properties,
): ChosenProperties {
  const broken = new Set<Assumption>();
  if (!driftStaysWithin(plan.world, scenario.rhoPpm)) broken.add('drift<=rho');
  if (!damageStaysWithin(scenario, plan)) broken.add('damage<=f');
  const { quorumUs, allUs } = plan.world.phases;
  const skipsHealing = scenario.spec?.vary === true && quorumUs + allUs === 0;
  const on: Property[] = [];
  const off: string[] = [];
  for (const property of all) {
    const checksHistory = property.id.startsWith('linearizable-');
    const isCut =
      property.settleMs !== undefined ? settlesFromUs(plan) === null : plan.world.schedule !== undefined;
    const endsEarly = property.settleMs === undefined && scenario.endsEarly?.(plan) === true;
    const isUnfit =
      property.assumes.some((assumption) => broken.has(assumption)) ||
      (skipsHealing && asksForSpeed(property.id));
    if (!isAskedFor(property, plan) || isUnfit) off.push(property.id);
    else if (checksHistory) on.push(...(options.checkHistory !== false ? [property] : []));
    else if (isCut) on.push(withoutEnd(property, () => off.push(property.id)));
    // reports/terminal/unchecked-lines.ts reads this key.
    else if (endsEarly)
      on.push(withoutEnd(property, (context) => context.count('unchecked-ends', property.id)));
    else on.push(property);
  }
  return { on, off };
}

/**
 * A run that follows a schedule is cut off after some events, one in rounds ends early, and a shrunk one may
 * have no time to settle. What must hold in the end need not hold yet.
 * @param skipped called if the property says something of the end
 */
function withoutEnd(property: Property, skipped: (context: WatchContext) => void): Property {
  return {
    ...property,
    watch(context) {
      const { on, end } = property.watch(context);
      if (end !== undefined) skipped(context);
      return { on };
    },
  };
}
