import {
  calls,
  crashes,
  partitions,
  pauses,
  redis,
  scenario,
  services,
} from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'comments',
  clients: 3,
  durationMs: 3_000,
  process: services(
    {
      redis: redis({ appendonly: true, appendfsync: 'always' }),
      comments: { run: './comments.ts', replicas: 2 },
    },
    { client: './client.ts' },
  ),
  workload: calls(
    {
      post: ({ random, client, calls }) => ({ thread: `t${random.below(12)}`, id: `c${client}-${calls}` }),
      readThread: ({ random }) => ({ thread: `t${random.below(12)}` }),
    },
    { thinkMs: 40 },
  ),
  faults: [
    crashes({ everyMs: [150, 1_000], downMs: [50, 200] }),
    pauses({ everyMs: [50, 700], lastMs: [50, 250] }),
    partitions({ everyMs: [50, 700], lastMs: [50, 250] }),
  ],
  properties: [],
});
