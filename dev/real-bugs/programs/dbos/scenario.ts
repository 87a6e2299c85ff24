/** Two replicas run workflows from a queue in PostgreSQL. */
import { allDone, calls, healthy, postgres, production, scenario, services } from 'stormglass';

export default scenario({
  name: 'dbos',
  process: services(
    { db: postgres(), app: { run: './app.ts', replicas: 2, env: (n) => ({ ID: `app-${n}` }) } },
    // Replicas that start at once break each other's migrations, and then none starts again.
    { client: './client.ts', setup: [{ run: './app.ts', ready: true, env: { ID: 'app-1' } }] },
  ),
  clients: 2,
  workload: calls({ start: ({ unique }) => ({ job: unique() }) }, { thinkMs: 700 }),
  faults: production(),
  properties: [...healthy(), allDone()],
});
