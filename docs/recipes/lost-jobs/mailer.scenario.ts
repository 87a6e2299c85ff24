import { allDone, calls, crashes, scenario, services } from 'stormglass';

export default scenario({
  name: 'mailer',
  durationMs: 8_000,
  process: services({ mailer: './mailer.ts' }, { client: './mailer-client.ts' }),
  workload: calls({ send: ({ unique }) => ({ job: unique() }) }),
  faults: [crashes()],
  properties: [allDone()],
});
