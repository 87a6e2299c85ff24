/** Clients read lists from a catalogue, with a time limit. */
import { calls, healthy, production, scenario, services } from 'stormglass';

const client = process.env.MENDED ? './mended-client.ts' : './client.ts';

export default scenario({
  name: 'ofetch-body',
  process: services({ catalogue: './catalogue.ts' }, { client }),
  workload: calls({ list: ({ unique }) => ({ id: unique() }) }),
  faults: production(),
  properties: healthy(),
});
