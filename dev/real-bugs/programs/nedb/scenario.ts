/** A service keeps documents in a file. */
import { calls, healthy, nothingLost, production, scenario, services } from 'stormglass';

export default scenario({
  name: 'nedb',
  process: services({ store: './store.ts' }, { client: './client.ts' }),
  workload: calls({ insert: ({ unique }) => ({ id: unique() }) }),
  faults: production(),
  properties: [...healthy(), nothingLost({ exceptPowerCuts: true })],
});
