/** A client downloads exports from a server that crashes. */
import { atEnd, calls, crashes, scenario, services } from 'stormglass';

export default scenario({
  name: 'node-fetch',
  clients: 1,
  durationMs: 6_000,
  process: services({ exports: '../common/exports.ts' }, { client: './client.ts' }),
  workload: calls({ download: {} }),
  faults: [crashes({ power: 0 })],
  properties: [atEnd('everyDownloadEnds')],
});
