/** A reader follows a news ticker. The server crashes, and the network falls apart. */
import { atEnd, calls, crashes, partitions, scenario, services } from 'stormglass';

export default scenario({
  name: 'eventsource',
  clients: 1,
  durationMs: 15_000,
  process: services({ ticker: './ticker.ts' }, { client: './client.ts' }),
  workload: calls({ headlines: {} }, { thinkMs: 1_000 }),
  faults: [crashes(), partitions()],
  properties: [atEnd('noHeadlineComesTwice')],
});
