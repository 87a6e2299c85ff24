/** Lets a fault or a property change the plan that a seed has drawn, such as by what a calm run has shown. */
import type { Scenario, ScenarioPlan } from './scenario.ts';

export interface AmendContext {
  readonly scenario: Scenario;
  /** The plan of a seed before any amendment. */
  readonly drawn: (seed: number) => ScenarioPlan;
}

export interface PlanAmender {
  /** The result may depend only on the arguments, and must be plain data. */
  amendPlan(plan: ScenarioPlan, context: AmendContext): ScenarioPlan;
}

/** @param items the faults of a scenario, then its properties. They amend the plan in this order */
export function amendedPlan(seed: number, items: readonly object[], context: AmendContext): ScenarioPlan {
  return items.filter(isAmender).reduce((plan, item) => item.amendPlan(plan, context), context.drawn(seed));
}

function isAmender(item: object): item is PlanAmender {
  return 'amendPlan' in item;
}
