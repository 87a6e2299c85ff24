import { atEnd, calls, postgres, scenario, services } from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'points',
  clients: 3,
  durationMs: 10_000,
  process: services(
    { db: postgres({ schema: './schema.sql' }), points: './points.ts' },
    { client: './client.ts' },
  ),
  workload: calls({
    collect: ({ random }) => ({ member: random.between(1, 3), points: random.between(1, 50) }),
  }),
  properties: [atEnd('pointsAddUp')],
});
