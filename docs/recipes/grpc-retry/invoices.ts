import { atEnd, calls, partitions, scenario, services } from 'stormglass';

export default scenario({
  name: 'invoices',
  clients: 2,
  durationMs: 10_000,
  process: services({ bank: './bank-server.ts' }, { client: './payer.ts' }),
  workload: calls({ pay: ({ random }) => ({ invoice: `R${random.below(1_000_000)}`, amount: 250 }) }),
  faults: [partitions()],
  properties: [atEnd('nothingIsPaidTwice')],
});
