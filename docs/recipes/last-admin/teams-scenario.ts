import { atomicCalls, calls, postgres, scenario, services } from 'stormglass';

export default scenario({
  name: 'teams',
  process: services(
    { db: postgres({ schema: './teams.sql' }), api: { run: './teams.ts', replicas: 2 } },
    { client: './teams-client.ts' },
  ),
  workload: calls({ leave: ({ random }) => ({ name: ['ann', 'bob', 'eve'][random.below(3)] }) }),
  properties: [atomicCalls()],
});
