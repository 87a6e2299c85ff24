/** A client downloads exports, with retries. The server crashes and pauses. */
import { calls, crashes, pauses, scenario, services } from 'stormglass';

export default scenario({
  name: 'undici',
  clients: 1,
  durationMs: 6_000,
  process: services({ exports: '../common/exports.ts' }, { client: './client.ts' }),
  workload: calls({ download: {} }),
  faults: [crashes(), pauses()],
  properties: [],
});
