/** A job runs every second. Its host pauses, also inside a callback, and its clock drifts. */
import { atEnd, calls, driftingClocks, hiccups, pauses, scenario, services } from 'stormglass';

export default scenario({
  name: 'cron',
  clients: 1,
  durationMs: 60_000,
  process: services({ sweeper: './sweeper.ts' }, { client: './client.ts' }),
  workload: calls({ sweeps: {} }, { thinkMs: 10_000 }),
  faults: [pauses(), driftingClocks(), hiccups()],
  properties: [atEnd('sweepsGoOn')],
});
