/** Gives the properties of a scenario time to wait until the system has settled. */
import type { Property } from '../../../properties/property.ts';
import { streamOf } from '../../../sim/random/random.ts';
import { withWorld } from './plan-parts.ts';
import type { ScenarioPlan } from './scenario.ts';

/** How long calls may stay open after the healing, before the load counts as over. */
export const OPEN_CALLS_US = 30_000_000;
/** Time for the `atEnd` functions, besides what they ask for. */
export const AT_END_US = 60_000_000;
/** The least and the greatest number of pauses in a run that has some. */
const PAUSES = [2, 6] as const;

/** The same plan, unless a property has `settleMs`. The run ends early, so a long limit costs nothing. */
export function settlingPlan(plan: ScenarioPlan, properties: readonly Partial<Property>[]): ScenarioPlan {
  const times = properties.flatMap(({ settleMs }) => (settleMs === undefined ? [] : [settleMs * 1_000]));
  if (times.length === 0) return plan;
  const { phases } = plan.world;
  const settlesAfterUs = plan.atEnd === undefined ? phases.allUs : 0;
  const allUs = times.reduce((sum, us) => sum + us, phases.allUs + OPEN_CALLS_US + AT_END_US);
  const pauses = properties.some(({ checksInPauses }) => checksInPauses === true) && { pausesUs: [] };
  return withWorld(plan, {
    phases: { ...phases, allUs, settlesAfterUs, ...pauses },
  });
}

/**
 * Draws the pauses of a plan that may have some. A later edit can hide a bad merge, which a pause shows. But
 * other bugs need a long stretch of faults, so every second seed has none.
 */
export function withPauses(plan: ScenarioPlan): ScenarioPlan {
  const { seed, phases } = plan.world;
  if (phases.pausesUs === undefined) return plan;
  const random = streamOf(seed, 'plan/pauses');
  const length = random.below(2) === 0 ? 0 : random.between(...PAUSES);
  const pausesUs = Array.from({ length }, () =>
    random.between(Math.ceil(phases.faultPhaseUs / 10), phases.faultPhaseUs),
  );
  return withWorld(plan, { phases: { ...phases, pausesUs: pausesUs.sort((a, b) => a - b) } });
}

/** Gives a written run the calls that a drawn one has after the healing, and time for them. */
export function withAfterwardsOf(drawn: ScenarioPlan, plan: ScenarioPlan): ScenarioPlan {
  if (drawn.clients.every(({ afterwards }) => afterwards === undefined)) return plan;
  const clients = plan.clients.map((client, i) => {
    const afterwards = drawn.clients[i]?.afterwards;
    return afterwards === undefined ? client : { ...client, afterwards };
  });
  const { phases } = plan.world;
  return withWorld(
    { ...plan, clients },
    { phases: { ...phases, allUs: phases.allUs + drawn.world.phases.allUs } },
  );
}

/** When the usual load ends, in a plan that settles. Null: it does not settle, or was cut before that. */
export function settlesFromUs({ world: { phases } }: ScenarioPlan): number | null {
  const { quorumUs, allUs, settlesAfterUs } = phases;
  const { faultPhaseUs } = phases;
  return settlesAfterUs === undefined || allUs === 0 ? null : faultPhaseUs + quorumUs + settlesAfterUs;
}
