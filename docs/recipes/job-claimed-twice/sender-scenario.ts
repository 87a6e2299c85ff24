import { atMostOnce, postgres, production, scenario, services } from 'stormglass';

export default scenario({
  name: 'sender',
  durationMs: 5_000,
  process: services({ db: postgres({ schema: './jobs.sql' }), sender: { run: './sender.ts', replicas: 2 } }),
  faults: production(),
  properties: [atMostOnce()],
});
