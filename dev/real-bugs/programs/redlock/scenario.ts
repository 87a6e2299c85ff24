/** Two clients take turns with a backup under a lock. There are no faults. */
import { calls, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'redlock',
  clients: 2,
  durationMs: 15_000,
  process: services({ redis: redis() }, { client: './client.ts' }),
  workload: calls({ backUp: ({ random }) => ({ takesMs: random.between(500, 4_000) }) }),
  properties: [],
});
