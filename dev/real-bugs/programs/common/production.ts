/**
 * The second scenario of a bug that has faults and checks of its own: the same programs and calls, with
 * `production()` and `healthy()` in their place. It runs from a copy next to the first scenario.
 */
import { healthy, production, scenario } from 'stormglass';
import first from './scenario.ts';

export default scenario({
  name: first.name,
  clients: first.clients,
  durationMs: first.plan(1).world.phases.faultPhaseUs / 1_000,
  process: first.system,
  workload: first.workload,
  faults: production(),
  properties: healthy(),
});
