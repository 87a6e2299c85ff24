import { atomicCalls, calls, mongodb, scenario, services } from 'stormglass';

const input = ({ unique }) => ({ name: unique() });

export default scenario({
  name: 'library',
  process: services({ db: mongodb(), library: './server.mjs' }, { client: './client.mjs', login: 'login' }),
  workload: calls({ join: input, lend: input }),
  properties: [atomicCalls({ skip: ['other-users', 'bursts', 'stale-reads', 'start-ups', 'half-done'] })],
});
