/** Three visitors read the weather of ten towns. There are no faults. */
import { atEnd, calls, scenario, services } from 'stormglass';

export default scenario({
  name: 'cacheable',
  clients: 3,
  durationMs: 2_000,
  process: services({ weather: './weather.ts' }, { client: './client.ts' }),
  workload: calls({ forecast: ({ random }) => ({ town: random.below(10) }) }),
  properties: [atEnd('eachForecastIsComputedOnce')],
});
