/** A shop keeps its orders in PostgreSQL. */
import { calls, healthy, postgres, production, scenario, services } from 'stormglass';

const env = { MENDED: process.env.MENDED ?? '' };

export default scenario({
  name: 'drizzle-begin',
  process: services(
    { db: postgres({ schema: './schema.sql' }), shop: { run: './shop.ts', env } },
    { client: './client.ts' },
  ),
  workload: calls({ order: ({ unique }) => ({ id: unique() }) }),
  faults: production(),
  properties: healthy(),
});
