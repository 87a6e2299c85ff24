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
  name: 'invitations',
  clients: 2,
  durationMs: 8_000,
  process: services(
    {
      redis: redis({ appendonly: true, appendfsync: 'always' }),
      mail: stub('./mail.ts'),
      api: './api.ts',
      worker: './worker.ts',
    },
    { client: './client.ts' },
  ),
  workload: calls(
    {
      schedule: ({ random }) => ({
        meeting: `M${random.between(10_000, 99_999)}`,
        guests: ['ann', 'bob', 'cy'],
      }),
    },
    { thinkMs: 500 },
  ),
  faults: [crashes({ power: 0 })],
  properties: [atEnd('everyGuestIsInvited')],
});
