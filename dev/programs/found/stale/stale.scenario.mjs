import { atEnd, calls, partitions, redis, scenario, services } from '../../../../scenarios/backends/index.ts';

const goods = ['tea', 'milk', 'rice', 'salt', 'soap'];

export default scenario({
  name: 'stale-prices',
  clients: 2,
  durationMs: 10_000,
  process: services(
    { catalog: './catalog.ts', cache: redis({ appendonly: true }), shop: './shop.ts' },
    { client: './client.ts' },
  ),
  workload: calls(
    {
      look: ({ random }) => ({ id: goods[random.below(5)] }),
      change: ({ random }) => ({ id: goods[random.below(5)], price: random.between(1, 500) }),
    },
    { thinkMs: 200 },
  ),
  faults: [partitions()],
  properties: [atEnd('pricesAreCurrent')],
});
