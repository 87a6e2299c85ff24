/**
 * Lets a fault or a property change the plan that a seed has drawn, such as by what a baseline run has shown.
 */
import type { Counters } from '../../../reports/result/counters.ts';
import type { Scenario, ScenarioPlan } from './scenario.ts';

export interface AmendContext {
  readonly scenario: Scenario;
  /** The plan of a seed before any amendment. */
  readonly drawn: (seed: number) => ScenarioPlan;
  /** The number of the seed among those that no `SeedSharer` takes, from 1. Default: the seed. */
  readonly turn?: number;
}

/** A property that takes some seeds for plans of its own. */
export interface SeedSharer {
  shareSeed(
    seed: number,
    context: AmendContext,
  ): ({ readonly plan: ScenarioPlan } | { readonly turn: number }) & { readonly counters: Counters };
  /** The seed by which it has tried all its own pairs, and has left so many turns to others. */
  lastSeed(turns: number, context: AmendContext): number;
}

export interface PlanAmender {
  /** The result may depend only on the arguments, and must be plain data. */
  amendPlan(plan: ScenarioPlan, context: AmendContext): ScenarioPlan;
  /** The plan of every seed, if the system is too broken for any other. */
  onlyPlan?(context: AmendContext): ScenarioPlan | null;
  /** The turn that tries its last pair; 0: it has none. */
  lastTurn?(context: AmendContext): number;
}

/** @param items the faults of a scenario, then its properties. They amend the plan in this order */
export function amendedPlan(seed: number, items: readonly object[], context: AmendContext): ScenarioPlan {
  const only = onlyPlanOf(items, context);
  if (only !== undefined) return only;
  const amended = (own: AmendContext): ScenarioPlan =>
    items.filter(isAmender).reduce((plan, item) => item.amendPlan(plan, own), context.drawn(seed));
  const share = items.find(isSharer)?.shareSeed(seed, context);
  if (share === undefined) return amended(context);
  const plan = 'plan' in share ? share.plan : amended({ ...context, turn: share.turn });
  return { ...plan, counters: { ...plan.counters, ...share.counters } };
}

/** The seed by which all pairs of these items have had their run. 0: they have none. */
export function lastSeedOf(items: readonly object[], context: AmendContext): number {
  if (onlyPlanOf(items, context) !== undefined) return 1;
  const turns = Math.max(0, ...items.filter(isAmender).map((item) => item.lastTurn?.(context) ?? 0));
  return items.find(isSharer)?.lastSeed(turns, context) ?? turns;
}

function onlyPlanOf(items: readonly object[], context: AmendContext): ScenarioPlan | undefined {
  return items.filter(isAmender).flatMap((item) => item.onlyPlan?.(context) ?? [])[0];
}

function isSharer(item: object): item is SeedSharer {
  return 'shareSeed' in item;
}

function isAmender(item: object): item is PlanAmender {
  return 'amendPlan' in item;
}
