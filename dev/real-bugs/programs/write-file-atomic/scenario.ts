/** A service keeps its settings in a file. Its host crashes, and at times loses power. */
import { calls, crashes, scenario, services } from 'stormglass';

export default scenario({
  name: 'write-file-atomic',
  clients: 1,
  durationMs: 6_000,
  process: services({ settings: './settings.ts' }, { client: './client.ts' }),
  workload: calls({ setVolume: ({ random }) => ({ volume: random.below(100) }) }, { thinkMs: [100, 500] }),
  faults: [crashes()],
  properties: [],
});
