/** What properties may know of the plan of a run of programs. */
import type { ProgramsPlan } from '../../properties/property.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';

/** Undefined if the system runs no programs. */
export function programsPlanOf({ system }: Scenario, plan: ScenarioPlan): ProgramsPlan | undefined {
  const { services } = system;
  if (services === undefined) return undefined;
  const { episodes, network, absent = [] } = plan.world;
  // The calm run had all services, and a shrunk run may lack some.
  const functions =
    absent.length > 0 ? [] : plan.clients.flatMap(({ afterwards }) => afterwards?.functions ?? []);
  return {
    services,
    episodes,
    network,
    working: functions.filter(({ works }) => works).map(({ name }) => name),
  };
}
