/**
 * A mix chooses its faults for the system at hand. Not every class has an effect on every system, so coverage
 * does not require them. The summary names those that had none.
 */
import type { Count, Counter } from '../../../properties/counters.ts';
import type { Fault, Nemesis } from '../../../sim/faults.ts';
import type { PlanAmender } from './amend-plan.ts';
import type { Scenario, ScenarioPlan } from './scenario.ts';

export interface Mix extends Nemesis, PlanAmender {
  counter(scenario: Scenario, plan: ScenarioPlan, count: Count): Counter;
}

/** The mixes of a scenario, and the ids of the classes that only they draw. */
export interface Mixed {
  readonly mixes: readonly Mix[];
  readonly optional: readonly string[];
}

export function mixedOf(items: readonly (Fault | Nemesis)[]): Mixed {
  const idsOf = (item: Fault | Nemesis): readonly string[] =>
    ('faults' in item ? item.faults : [item]).map(({ id }) => id);
  const mixes = items.filter((item): item is Mix => 'counter' in item);
  const required = items.filter((item) => !('counter' in item)).flatMap(idsOf);
  return { mixes, optional: mixes.flatMap(idsOf).filter((id) => !required.includes(id)) };
}
