// Races for the tests of `show --try-fixes`. PROGRAM chooses one.
import { atomicCalls, calls, mongodb, postgres, scenario, services } from 'stormglass';

const { PROGRAM = 'index' } = process.env;
const fresh = ({ unique }) => ({ id: unique() });
const hasDocuments = ['documents', 'limited'].includes(PROGRAM);

export default scenario({
  name: 'club',
  clients: 2,
  process: services(
    {
      db: hasDocuments ? mongodb() : postgres({ schema: './schema.sql' }),
      api: {
        run: hasDocuments ? './documents.mjs' : './sql.mjs',
        env: { PROGRAM },
        replicas: PROGRAM === 'limited' ? 1 : 2,
      },
    },
    { client: '../parties/client.mjs' },
  ),
  workload: calls({ add: fresh, ...(['baseline', 'lock'].includes(PROGRAM) && { change: fresh }) }),
  properties: [atomicCalls({ skip: ['half-done', 'pools'] })],
});
