/** A job opens a connection for each report. PostgreSQL crashes. */
import { atEnd, calls, crashes, postgres, scenario, services } from 'stormglass';

export default scenario({
  name: 'pg',
  clients: 1,
  durationMs: 5_000,
  process: services({ db: postgres() }, { client: './client.ts' }),
  workload: calls({ report: {} }, { thinkMs: [200, 600] }),
  faults: [crashes({ power: 0 })],
  properties: [atEnd('everyReportEnds')],
});
