import { atEnd, calls, scenario, services, stub } from 'stormglass';

export default scenario({
  name: 'payments',
  durationMs: 5_000,
  process: services(
    {
      stripe: stub('./provider.ts'),
      shop: { run: './shop.ts', env: { NODE_OPTIONS: '--import ./redirect.ts' } },
    },
    { client: './provider-check.ts' },
  ),
  workload: calls({ order: ({ unique }) => ({ id: unique() }) }),
  properties: [atEnd('nobodyPaidTwice')],
});
