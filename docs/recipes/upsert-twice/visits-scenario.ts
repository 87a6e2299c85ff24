import { calls, mongodb, production, scenario, services } from 'stormglass';

export default scenario({
  name: 'visits',
  clients: 2,
  durationMs: 5_000,
  process: services(
    { mongo: mongodb(), visits: { run: './visits.ts', replicas: 2, ready: true } },
    { client: './visitor.ts' },
  ),
  workload: calls({ visit: ({ unique }) => ({ page: unique() }) }),
  faults: production(),
  properties: [],
});
