/** Offers expire after about a minute. Now and then a process crashes. */
import { atEnd, calls, crashes, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'bullmq-late',
  clients: 1,
  durationMs: 90_000,
  process: services({ redis: redis({ appendonly: true }), offers: './offers.ts' }, { client: './client.ts' }),
  workload: calls(
    { offer: ({ random }) => ({ validMs: random.between(30_000, 60_000) }) },
    { thinkMs: [20_000, 40_000] },
  ),
  faults: [crashes({ everyMs: [10_000, 40_000], power: 0 })],
  properties: [atEnd('offersExpireInTime')],
});
