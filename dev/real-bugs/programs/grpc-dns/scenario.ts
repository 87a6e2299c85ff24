/** Clients spread their calls over three replicas, which they find by DNS. */
import { calls, healthy, production, scenario, services } from 'stormglass';

export default scenario({
  name: 'grpc-dns',
  process: services({ api: { run: './server.ts', replicas: 3 } }, { client: './client.ts' }),
  workload: calls({ who: {} }),
  faults: production(),
  properties: healthy(),
});
