/** A worker makes thumbnails. A process that crashes stays away for up to 15 s. */
import { atEnd, calls, crashes, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'bullmq-outage',
  clients: 1,
  durationMs: 30_000,
  process: services({ redis: redis({ appendonly: true }), worker: './worker.ts' }, { client: './client.ts' }),
  workload: calls({ upload: {} }, { thinkMs: [1_000, 4_000] }),
  faults: [crashes({ everyMs: [5_000, 20_000], downMs: [200, 15_000], power: 0 })],
  properties: [atEnd('uploadsAreProcessed')],
});
