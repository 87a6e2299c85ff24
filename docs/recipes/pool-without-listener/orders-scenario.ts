import { calls, healthy, postgres, production, scenario, services } from 'stormglass';

export default scenario({
  name: 'orders',
  process: services(
    { db: postgres({ schema: './orders.sql' }), shop: { run: './orders.ts', replicas: 2 } },
    { client: './orders-client.ts' },
  ),
  workload: calls({ order: ({ unique }) => ({ id: unique() }) }),
  faults: production(),
  properties: healthy(),
});
