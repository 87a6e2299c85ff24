import { atEnd, calls, crashes, scenario, services } from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'thumbnails',
  clients: 2,
  durationMs: 8_000,
  process: services({ resizer: './resizer.ts', api: './api.ts' }, { client: './client.ts' }),
  workload: calls(
    { upload: ({ random }) => ({ image: `img${random.between(10_000, 99_999)}` }) },
    { thinkMs: 300 },
  ),
  faults: [crashes({ power: 0 })],
  properties: [atEnd('everyUploadFinishes')],
});
