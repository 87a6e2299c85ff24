import {
  atEnd,
  calls,
  partitions,
  pauses,
  scenario,
  services,
} from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'wallet',
  clients: 3,
  durationMs: 1_500,
  process: services({ wallet: './wallet.ts' }, { client: './client.ts' }),
  workload: calls({ pay: ({ random }) => ({ amount: random.between(10, 60) }) }, { thinkMs: 40 }),
  // No crashes: the balance is in memory, and a restart would refill it.
  faults: [
    pauses({ everyMs: [100, 600], lastMs: [50, 250] }),
    partitions({ everyMs: [100, 600], lastMs: [50, 250] }),
  ],
  properties: [atEnd('balanceIsNotNegative')],
});
