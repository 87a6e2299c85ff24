/** Clients watch prices for some seconds, through a gateway. */
import { calls, healthy, production, scenario, services } from 'stormglass';

const env = { MENDED: process.env.MENDED ?? '' };

export default scenario({
  name: 'proxy-leak',
  process: services(
    { gateway: { run: './gateway.ts', env }, ticker: './ticker.ts' },
    { client: './client.ts' },
  ),
  workload: calls({ watch: ({ random }) => ({ ms: random.between(500, 4_000) }) }),
  faults: production(),
  properties: healthy(),
});
