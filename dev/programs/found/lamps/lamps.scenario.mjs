import { calls, postgres, scenario, services } from '../../../../scenarios/backends/index.ts';
export default scenario({
  name: 'story-blames-bystander',
  clients: 3,
  durationMs: 1_000,
  properties: [],
  process: services(
    { db: postgres({ schema: './schema.sql' }), lamps: './server.js' },
    { client: './client.js' },
  ),
  workload: calls({ brighten: ({ client }) => ({ id: client + 1 }) }, { thinkMs: 5 }),
});
