import { isolation, postgres, scenario, services, transactionCalls } from 'stormglass';

export default scenario({
  name: 'lists',
  process: services({ db: postgres({ schema: './lists.sql' }) }, { client: './lists.ts' }),
  workload: transactionCalls(),
  properties: [isolation('serializable')],
});
