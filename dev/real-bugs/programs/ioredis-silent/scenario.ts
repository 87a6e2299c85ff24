/** A shop counts its orders in Redis. */
import { calls, healthy, production, redis, scenario, services } from 'stormglass';

const env = { MENDED: process.env.MENDED ?? '' };

export default scenario({
  name: 'ioredis-silent',
  process: services({ redis: redis(), shop: { run: './shop.ts', env } }, { client: './client.ts' }),
  workload: calls({ order: ({ unique }) => ({ id: unique() }) }),
  faults: production(),
  properties: healthy(),
});
