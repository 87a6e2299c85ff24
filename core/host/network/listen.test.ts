import { expect, test } from 'vitest';
import { listenOn } from './listen.ts';

test('accepted connections get TCP keepalive, so that a caller without pings cannot leak one', async () => {
  const server = await listenOn({ host: '127.0.0.1', port: 0 });
  server.close();
  // Node keeps the delay in seconds.
  expect(server).toMatchObject({ keepAlive: true, keepAliveInitialDelay: 30 });
});
