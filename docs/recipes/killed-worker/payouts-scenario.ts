import { atEnd, calls, childKills, scenario, services } from 'stormglass';

export default scenario({
  name: 'payouts',
  clients: 2,
  durationMs: 5_000,
  process: services({ payouts: './payouts.ts' }, { client: './payouts-client.ts' }),
  workload: calls({ payOut: ({ client, calls }) => ({ id: `p${client}x${calls}` }) }),
  faults: [childKills()],
  properties: [atEnd('nobodyIsPaidTwice')],
});
