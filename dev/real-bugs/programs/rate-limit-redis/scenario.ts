/** An API counts requests in Redis. Processes crash. */
import { atEnd, calls, crashes, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'rate-limit-redis',
  clients: 1,
  durationMs: 5_000,
  process: services(
    { redis: redis({ appendonly: true }), api: { run: './api.ts', restartMs: 500 } },
    { client: './client.ts' },
  ),
  workload: calls({ hello: {} }, { thinkMs: [200, 600] }),
  faults: [crashes({ power: 0 })],
  properties: [atEnd('apiAnswers')],
});
