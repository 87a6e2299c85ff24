/** Two clients send text messages through a gateway that may send one a second. There are no faults. */
import { atEnd, calls, scenario, services } from 'stormglass';

export default scenario({
  name: 'p-queue',
  clients: 2,
  durationMs: 15_000,
  process: services({ gateway: './gateway.ts' }, { client: './client.ts' }),
  workload: calls({ send: {} }, { thinkMs: [500, 3_000] }),
  properties: [atEnd('messagesAreASecondApart')],
});
