/** Picks what properties may know of the plan of a run of programs. */
import type { ProgramsPlan } from '../../properties/property.ts';
import type { Scenario, ScenarioPlan, System } from '../engine/author/scenario.ts';

/** Undefined if the system runs no programs. */
export function programsPlanOf(
  { services }: System,
  plan: ScenarioPlan,
  faults: Scenario['faults'] = [],
): ProgramsPlan | undefined {
  if (services === undefined) return undefined;
  const { episodes, network, clocks, absent = [] } = plan.world;
  // The baseline run had all services, and a shrunk run may lack some.
  const planned = plan.clients.flatMap(({ afterwards }) => afterwards ?? []);
  const later = absent.length > 0 ? [] : planned;
  const learnt = planned[0]?.baseline;
  const baseline = learnt && absent.length > 0 ? { ...learnt, background: undefined } : learnt;
  const working = later.flatMap(({ functions }) =>
    functions.filter(({ works }) => works).map(({ name }) => name),
  );
  const excuses = new Map(faults.flatMap(({ id, excuses }) => (excuses ? [[id, excuses] as const] : [])));
  return {
    services,
    episodes,
    network,
    working,
    excuses,
    baseline,
    rotations: later[0]?.rotations ?? [],
    wallOffsetUs: clocks[0]?.wallOffsetUs,
  };
}
