/** The options that a seed of a varied scenario has drawn. Shrinking puts back their defaults. */
import type { DrawnOption } from '../../../reports/words/shrunk-words.ts';
import { withWorld } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';

const worstDisk: DrawnOption = { name: 'disk', value: 'reordering', usual: 'ordered' };

export function drawnOptions({ spec, system }: Scenario, plan: ScenarioPlan): readonly DrawnOption[] {
  if (spec?.vary !== true) return [];
  const ofSystem = system.knobs?.turned(plan.configuration) ?? [];
  const hasDrawnDisk = spec.disk === undefined && plan.world.disk.reordersNames === true;
  return hasDrawnDisk ? [...ofSystem, worstDisk] : ofSystem;
}

/** All other options have their defaults. Null: those do not fit the options that are kept. */
export function withOnlyOptions(
  scenario: Scenario,
  plan: ScenarioPlan,
  kept: readonly DrawnOption[],
): ScenarioPlan | null {
  const others = drawnOptions(scenario, plan)
    .map(({ name }) => name)
    .filter((name) => !kept.some((one) => one.name === name));
  const { reordersNames: _, ...disk } = plan.world.disk;
  const plainer = others.includes(worstDisk.name) ? withWorld(plan, { disk }) : plan;
  const { knobs } = scenario.system;
  if (knobs === undefined) return plainer;
  const configuration = knobs.reset(plan.configuration, others);
  return configuration === null ? null : { ...plainer, configuration };
}
