/** A client stays well below the rate limit of a server whose wall clock jumps. */
import { calls, jumpingWallClocks, scenario, services } from 'stormglass';

export default scenario({
  name: 'limiter',
  clients: 1,
  durationMs: 8_000,
  process: services({ search: './search.ts' }, { client: './client.ts' }),
  workload: calls({ search: {} }),
  faults: [jumpingWallClocks()],
  properties: [],
});
