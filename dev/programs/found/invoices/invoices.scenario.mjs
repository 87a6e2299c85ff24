import { atEnd, calls, redis, scenario, services, stub } from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'invoices',
  clients: 3,
  durationMs: 8_000,
  process: services(
    {
      redis: redis(),
      crm: stub('./crm.ts', { latencyMs: [5, 200], errors: 0, lostAnswers: 0, lateAnswers: 0 }),
      invoices: { run: './invoices.ts', replicas: 2 },
    },
    { client: './client.ts' },
  ),
  workload: calls({ invoice: ({ client, calls }) => ({ customer: client * 1000 + calls }) }),
  properties: [atEnd('numbersAreUnique')],
});
