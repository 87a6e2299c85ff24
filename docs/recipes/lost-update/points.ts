import { calls, crashes, lostUpdates, postgres, scenario, services } from 'stormglass';

export default scenario({
  name: 'points',
  clients: 3,
  durationMs: 5_000,
  process: services(
    {
      db: postgres({ schema: './schema.sql' }),
      api: {
        run: './src/server.ts',
        replicas: 2,
        env: { PORT: '3000', DATABASE_URL: 'postgres://app@db/app' },
        restartMs: 1_000,
      },
    },
    { client: './members.ts' },
  ),
  workload: calls({
    earn: ({ random }) => ({ member: random.between(1, 2), amount: random.between(1, 50) }),
  }),
  faults: [crashes()],
  properties: [lostUpdates()],
});
