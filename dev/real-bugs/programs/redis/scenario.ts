/** A client counts visits in Redis, through a proxy. Processes crash. */
import { atEnd, calls, crashes, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'redis',
  clients: 1,
  durationMs: 6_000,
  process: services(
    { redis: redis({ appendonly: true, requirepass: 'example' }), proxy: '../common/proxy.ts' },
    { client: './client.ts' },
  ),
  workload: calls({ visit: {} }, { thinkMs: [200, 600] }),
  faults: [crashes({ power: 0 })],
  properties: [atEnd('visitsAreCounted')],
});
