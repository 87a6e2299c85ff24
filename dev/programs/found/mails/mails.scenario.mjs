import {
  atEnd,
  calls,
  crashes,
  redis,
  scenario,
  services,
  stub,
} from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'mails',
  clients: 2,
  durationMs: 15_000,
  process: services(
    {
      redis: redis({ appendonly: true, appendfsync: 'always' }),
      mail: stub('./mail.ts', { errors: 0, lostAnswers: 0, lateAnswers: 0 }),
      worker: { run: './worker.ts', replicas: 2, env: (n) => ({ NAME: `worker-${n}` }) },
    },
    { client: './client.ts' },
  ),
  workload: calls({ order: ({ client, calls }) => ({ order: `${client}-${calls}` }) }),
  faults: [crashes()],
  properties: [atEnd('oneMailEach')],
});
