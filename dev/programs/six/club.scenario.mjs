import { atomicCalls, calls, healthy, postgres, production, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'club',
  clients: 2,
  durationMs: 10_000,
  process: services(
    { db: postgres({ schema: './schema.sql' }), redis: redis(), sky: './sky.mjs', club: './club.mjs' },
    { client: './client.mjs' },
  ),
  workload: calls({
    earn: ({ random }) => ({ member: random.below(2) }),
    join: ({ unique }) => ({ name: unique() }),
    forecast: {},
    news: {},
  }),
  faults: production(),
  properties: [...healthy(), atomicCalls()],
});
