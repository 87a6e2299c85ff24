/** Two workers make reports and mail them. Each report takes three seconds. */
import { calls, healthy, production, redis, scenario, services } from 'stormglass';

const env = { MENDED: process.env.MENDED ?? '' };

export default scenario({
  name: 'bullmq-blocked',
  process: services(
    { redis: redis(), mail: './mail.ts', worker: { run: './worker.ts', replicas: 2, env } },
    { client: './client.ts' },
  ),
  workload: calls({ report: ({ unique }) => ({ id: unique() }) }, { perSecond: 0.6 }),
  faults: production(),
  properties: healthy(),
});
