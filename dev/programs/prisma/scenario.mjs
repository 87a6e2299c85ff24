import { atomicCalls, calls, postgres, scenario, services } from 'stormglass';

const api = { run: './api.mjs', ready: true, env: { DATABASE_URL: 'postgresql://app@db/store' } };

export default scenario({
  name: 'store',
  clients: 2,
  durationMs: 2_000,
  process: services({ db: postgres({ schema: './schema.prisma' }), api }, { client: './client.mjs' }),
  workload: calls({ racy: () => ({}), right: () => ({}) }),
  properties: [atomicCalls()],
});
