/** A sensor publishes to a broker. The network falls apart for some seconds at a time. */
import { atEnd, calls, partitions, scenario, services } from 'stormglass';

export default scenario({
  name: 'mqtt',
  clients: 1,
  durationMs: 30_000,
  process: services({ broker: './broker.ts', sensor: './sensor.ts' }, { client: './client.ts' }),
  workload: calls({ connections: {} }, { thinkMs: 5_000 }),
  faults: [partitions({ everyMs: [5_000, 15_000], lastMs: [1_000, 10_000] })],
  properties: [atEnd('connectionLasts')],
});
