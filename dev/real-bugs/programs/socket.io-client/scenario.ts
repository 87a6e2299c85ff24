/** A client saves notes over Socket.IO. The server crashes. */
import { atEnd, calls, crashes, scenario, services } from 'stormglass';

export default scenario({
  name: 'socket-io-client',
  clients: 1,
  durationMs: 6_000,
  process: services({ notes: './notes.ts' }, { client: './client.ts' }),
  workload: calls({ save: {} }),
  faults: [crashes({ power: 0 })],
  properties: [atEnd('everySaveEnds')],
});
