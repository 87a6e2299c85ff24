import { atEnd, calls, redis, scenario, services, slowLinks } from '../../../../scenarios/backends/index.ts';

const projects = ['web', 'ios', 'android', 'billing'];

export default scenario({
  name: 'flags',
  clients: 4,
  durationMs: 1_500,
  process: services({ redis: redis(), admin: './admin.ts', edge: './edge.ts' }, { client: './client.ts' }),
  workload: calls(
    {
      setFlag: ({ random }) => ({
        project: projects[random.below(4)],
        flag: `rollout${random.below(50)}`,
        value: random.below(100),
      }),
      evaluate: ({ random }) => ({ project: projects[random.below(4)] }),
    },
    { thinkMs: 40, weights: { setFlag: 4 } },
  ),
  faults: [slowLinks({ everyMs: [100, 500] })],
  properties: [atEnd('edgeServesCurrentFlags')],
});
