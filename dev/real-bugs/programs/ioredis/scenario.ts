/** A printer takes documents from a list in Redis, through a proxy. Processes crash. */
import { atEnd, calls, crashes, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'ioredis',
  clients: 1,
  durationMs: 8_000,
  process: services(
    { redis: redis({ appendonly: true }), proxy: '../common/proxy.ts', printer: './printer.ts' },
    { client: './client.ts' },
  ),
  workload: calls({ print: {} }, { thinkMs: [200, 1_000] }),
  faults: [crashes({ power: 0 })],
  properties: [atEnd('allIsPrinted')],
});
