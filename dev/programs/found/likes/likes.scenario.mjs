import { atEnd, calls, crashes, redis, scenario, services } from '../../../../scenarios/backends/index.ts';

export default scenario({
  name: 'likes',
  clients: 2,
  durationMs: 10_000,
  process: services(
    { redis: redis({ appendonly: true, appendfsync: 'always' }), api: './api.ts', notifier: './notifier.ts' },
    { client: './client.ts' },
  ),
  workload: calls(
    { like: ({ client, calls }) => ({ post: 100 + calls, user: ['ann', 'bob'][client] }) },
    { thinkMs: 300 },
  ),
  faults: [crashes()],
  properties: [atEnd('noDuplicateNotifications')],
});
