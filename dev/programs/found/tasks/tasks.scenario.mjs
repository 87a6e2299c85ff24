import {
  atEnd,
  calls,
  crashes,
  partitions,
  pauses,
  postgres,
  scenario,
  services,
} from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'tasks',
  clients: 3,
  durationMs: 1_500,
  process: services(
    { db: postgres({ schema: './schema.sql' }), tasks: { run: './tasks.ts', replicas: 2 } },
    { client: './client.ts' },
  ),
  workload: calls(
    {
      tick: ({ random }) => ({ list: ['home', 'work'][random.below(2)], number: random.between(1, 20) }),
    },
    { thinkMs: 80 },
  ),
  faults: [
    crashes({ everyMs: [150, 1_000], downMs: [50, 200] }),
    pauses({ everyMs: [50, 700], lastMs: [50, 250] }),
    partitions({ everyMs: [50, 700], lastMs: [50, 250] }),
  ],
  properties: [atEnd('onlyTickedTasksAreDone')],
});
