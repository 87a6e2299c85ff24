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
  name: 'refunds',
  clients: 3,
  durationMs: 2_000,
  process: services(
    {
      redis: redis({ appendonly: true, appendfsync: 'always' }),
      refunds: { run: './refunds.ts', replicas: 2 },
    },
    { client: './client.ts' },
  ),
  workload: calls(
    {
      pay: ({ random, client, calls }) => ({
        card: `c${random.below(2)}`,
        id: `p${client}-${calls}`,
        cents: random.between(1, 500),
      }),
      refund: ({ random, clients }) => ({
        card: `c${random.below(2)}`,
        id: `p${random.below(clients)}-${random.below(20)}`,
      }),
    },
    { thinkMs: 40, weights: { pay: 2 } },
  ),
  faults: [
    crashes({ everyMs: [150, 1_000], downMs: [50, 200] }),
    pauses({ everyMs: [50, 700], lastMs: [50, 250] }),
    partitions({ everyMs: [50, 700], lastMs: [50, 250] }),
  ],
  properties: [],
});
