/**
 * A mix chooses its faults for the system at hand. Not every class has an effect on every system, so coverage
 * does not require them. The summary names those that had none.
 */
import type { Count, Counter } from '../../../properties/counters.ts';
import type { Fault, Nemesis } from '../../../sim/faults/faults.ts';
import type { Planner } from './experiments.ts';
import { isMix } from '../../engine/author/faults.ts';
import type { Mixed, Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';

export interface Mix extends Nemesis, Planner {
  counter(scenario: Scenario, plan: ScenarioPlan, count: Count): Counter;
}

export function mixedOf(items: readonly (Fault | Nemesis)[]): Mixed {
  const idsOf = (item: Fault | Nemesis): readonly string[] =>
    ('faults' in item ? item.faults : [item]).map(({ id }) => id);
  const mixes = items.filter((item): item is Mix => 'counter' in item);
  const choosing = items.filter(isMix);
  const required = items.filter((item) => !choosing.includes(item)).flatMap(idsOf);
  return { mixes, optional: choosing.flatMap(idsOf).filter((id) => !required.includes(id)) };
}
