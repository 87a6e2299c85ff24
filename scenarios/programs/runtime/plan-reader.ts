import type { Property } from '../../../properties/property.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';

/** A property that checks by something in the plan. */
export interface PlanReader {
  forPlan(plan: ScenarioPlan): Property;
}

/** The property as it watches a run of this plan. */
export function propertyFor(plan: ScenarioPlan, property: Property): Property {
  return 'forPlan' in property ? (property as Property & PlanReader).forPlan(plan) : property;
}
