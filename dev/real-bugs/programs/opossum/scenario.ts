/** A gateway asks for exchange rates through a circuit breaker. Hosts crash, pause and lose touch. */
import { atEnd, calls, crashes, partitions, pauses, scenario, services } from 'stormglass';

export default scenario({
  name: 'opossum',
  clients: 2,
  durationMs: 8_000,
  process: services({ rates: './rates.ts', gateway: './gateway.ts' }, { client: './client.ts' }),
  workload: calls({ rate: {} }, { perSecond: 6 }),
  faults: [crashes(), pauses(), partitions()],
  properties: [atEnd('ratesComeBack')],
});
