import {
  calls,
  crashes,
  partitions,
  pauses,
  redis,
  scenario,
  services,
} from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'bills',
  clients: 4,
  durationMs: 3_000,
  process: services(
    { redis: redis({ appendonly: true, appendfsync: 'always' }), bills: { run: './bills.ts', replicas: 2 } },
    { client: './client.ts' },
  ),
  workload: calls(
    {
      // Most bills are a multiple of 30 cents, so the first odd one comes after some traffic and faults.
      addBill: ({ random, client, calls }) => ({
        flat: `f${random.below(2)}`,
        id: `b${client}-${calls}`,
        cents: 30 * random.between(10, 300) + (random.below(40) === 0 ? 10 : 0),
      }),
    },
    { thinkMs: 40 },
  ),
  faults: [
    crashes({ everyMs: [150, 1_000], downMs: [50, 200] }),
    pauses({ everyMs: [50, 700], lastMs: [50, 250] }),
    partitions({ everyMs: [50, 700], lastMs: [50, 250] }),
  ],
  properties: [],
});
