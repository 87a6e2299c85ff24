/** Two replicas of a shop behind a load balancer. */
import { balancer, calls, healthy, production, scenario, services } from 'stormglass';

const env = { MENDED: process.env.MENDED ?? '' };

export default scenario({
  name: 'fastify-close',
  process: services(
    { front: balancer({ to: 'shop' }), shop: { run: './shop.ts', replicas: 2, env } },
    { client: './client.ts' },
  ),
  workload: calls({ order: ({ unique }) => ({ id: unique() }) }),
  faults: production(),
  properties: healthy(),
});
