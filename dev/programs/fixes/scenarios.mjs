// Races for the tests of `show --try-fixes`. PROGRAM chooses one.
import { atomicCalls, calls, mongodb, postgres, scenario, services } from 'stormglass';

const { PROGRAM = 'index' } = process.env;
const fresh = ({ unique }) => ({ id: unique() });
const both = { add: fresh, change: fresh };
const FUNCTIONS = {
  baseline: both,
  lock: both,
  imports: both,
  gifts: both,
  later: { logInAndAdd: fresh },
  owners: { add: ({ unique, client }) => ({ id: unique(), user: `member-${client}` }) },
};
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
    { client: './client.mjs' },
  ),
  workload: calls(FUNCTIONS[PROGRAM] ?? { add: fresh }),
  properties: [atomicCalls({ skip: ['half-done', 'pools'] })],
});
