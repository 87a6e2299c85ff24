/**
 * How much work a run is. Limits count work, not time, so that a search ends at the same run on every
 * machine.
 */
import { traitsOf } from '../author/traits.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';

export function workOf({ system }: Scenario, { world }: ScenarioPlan, events: number): number {
  return traitsOf(system).workOf(world.servers + world.clients, events);
}
