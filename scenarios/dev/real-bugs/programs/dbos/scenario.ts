/** Two replicas run workflows from a queue in PostgreSQL. */
import { allDone, calls, healthy, postgres, production, scenario, services } from 'stormglass';

export default scenario({
  name: 'dbos',
  process: services(
    { db: postgres(), app: { run: './app.ts', replicas: 2, env: (n) => ({ ID: `app-${n}` }) } },
    { client: './client.ts' },
  ),
  clients: 2,
  workload: calls({ start: ({ unique }) => ({ job: unique() }) }, { thinkMs: 700 }),
  faults: production(),
  properties: [...healthy(), allDone()],
});
