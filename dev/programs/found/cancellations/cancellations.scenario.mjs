import {
  atEnd,
  calls,
  crashes,
  partitions,
  pauses,
  redis,
  scenario,
  services,
} from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'orders',
  clients: 4,
  durationMs: 2_000,
  process: services(
    {
      redis: redis({ appendonly: true, appendfsync: 'always' }),
      orders: { run: './orders.ts', replicas: 2 },
    },
    { client: './client.ts' },
  ),
  workload: calls(
    {
      place: ({ random }) => ({ order: `o${random.below(8)}` }),
      ship: ({ random }) => ({ order: `o${random.below(8)}` }),
      cancel: ({ random }) => ({ order: `o${random.below(8)}` }),
    },
    { thinkMs: 40, weights: { place: 2, ship: 2 } },
  ),
  faults: [
    crashes({ everyMs: [150, 1_000], downMs: [50, 200] }),
    pauses({ everyMs: [50, 700], lastMs: [50, 250] }),
    partitions({ everyMs: [50, 700], lastMs: [50, 250] }),
  ],
  properties: [atEnd('stockAddsUp')],
});
