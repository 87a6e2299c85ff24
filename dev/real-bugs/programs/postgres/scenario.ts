/** A client listens for changes of prices. PostgreSQL crashes. */
import { atEnd, calls, crashes, postgres, scenario, services } from 'stormglass';

export default scenario({
  name: 'postgres',
  clients: 1,
  durationMs: 5_000,
  process: services({ db: postgres() }, { client: './client.ts' }),
  workload: calls({ announce: ({ calls }) => ({ price: `${calls}` }) }, { thinkMs: [200, 1_000] }),
  faults: [crashes({ power: 0 })],
  properties: [atEnd('changesStillArrive')],
});
