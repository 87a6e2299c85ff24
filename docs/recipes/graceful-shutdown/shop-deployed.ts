import { balancer, calls, deployments, healthy, scenario, services } from 'stormglass';

export default scenario({
  name: 'shop-deployed',
  process: services(
    { front: balancer({ to: 'shop' }), shop: { run: './graceful-shop.ts', replicas: 2 } },
    { client: './graceful-client.ts' },
  ),
  workload: calls({ order: {} }, { thinkMs: [100, 1_000] }),
  faults: [deployments()],
  properties: healthy(),
});
