/**
 * How much work a run is. Limits count work, not time, so that a search ends at the same run on every
 * machine.
 */
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { runtimeOf } from '../runtimes/runtime-of.ts';

export function workOf({ system }: Scenario, { world }: ScenarioPlan, events: number): number {
  return runtimeOf(system).workOf(world.servers + world.clients, events);
}
