import { calls, lockProperties, partitions, redis, scenario, sentinel, services } from 'stormglass';

export default scenario({
  name: 'failover',
  clients: 3,
  durationMs: 40_000,
  process: services(
    {
      redis: redis(),
      replica: redis({ replicaOf: 'redis' }),
      sentinel: sentinel({ master: 'redis', downAfterMilliseconds: 2_000 }),
      'box-office': './box-office.ts',
      hall: './hall.ts',
    },
    { client: './visitors.ts' },
  ),
  workload: calls({ buy: ({ random }) => ({ seat: random.between(1, 100) }) }, { thinkMs: 300 }),
  faults: [partitions({ everyMs: [6_000, 9_000], lastMs: [4_000, 6_000] })],
  properties: lockProperties,
});
