import { calls, redis, scenario, services } from '../../../../scenarios/backends/index.ts';

const tenants = ['acme', 'globex', 'initech'];

export default scenario({
  name: 'notes',
  clients: 3,
  durationMs: 5_000,
  process: services({ redis: redis(), api: './api.ts' }, { client: './client.ts' }),
  workload: calls({
    write: ({ client, random }) => ({ tenant: tenants[client], title: `memo-${random.below(10_000)}` }),
  }),
  properties: [],
});
