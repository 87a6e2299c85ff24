import { atEnd, calls, scenario, services, stub } from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'orders',
  clients: 2,
  durationMs: 10_000,
  process: services({ warehouse: stub('./warehouse.ts'), orders: './orders.ts' }, { client: './client.ts' }),
  workload: calls({ order: ({ client, calls }) => ({ id: `${client}-${calls}` }) }),
  properties: [atEnd('oneParcelEach')],
});
