/** Two replicas import files under a lock. Hosts pause. */
import { atEnd, calls, pauses, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'redis-semaphore',
  clients: 2,
  durationMs: 12_000,
  process: services(
    { redis: redis(), importer: { run: './importer.ts', replicas: 2 } },
    { client: './client.ts' },
  ),
  workload: calls({
    importFile: ({ client, calls, random }) => ({
      replica: client + 1,
      file: `${client}-${calls}`,
      rows: random.between(1, 30),
    }),
  }),
  faults: [pauses({ lastMs: [200, 4_000] })],
  properties: [atEnd('overtakenImportsStop')],
});
