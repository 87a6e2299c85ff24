import { atEnd, calls, postgres, scenario, services } from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'coupons',
  clients: 2,
  durationMs: 4_000,
  process: services({ db: postgres({ schema: './schema.sql' }), api: './api.ts' }, { client: './client.ts' }),
  workload: calls({
    redeem: ({ random }) => ({ code: ['WELCOME', 'SPRING'][random.below(2)], customer: random.below(40) }),
  }),
  properties: [atEnd('couponsAreNotOverdrawn')],
});
