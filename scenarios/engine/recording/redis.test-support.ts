import { createClient } from '@redis/client';
import { waitMs } from '../../../dev/build/time-limits.ts';

/**
 * A client as applications use it, with three settings that a recorder depends on: it connects again after a
 * broken connection, reports the commands that were in flight instead of sending them again, and refuses
 * commands while it is offline (`ClientOfflineError`).
 */
export async function redisClient(port: number) {
  const client = createClient({
    socket: { host: '127.0.0.1', port, reconnectStrategy: 2, connectTimeout: waitMs },
    disableOfflineQueue: true,
  });
  // Each command reports the error, too.
  client.on('error', () => undefined);
  await client.connect();
  return client;
}

export type Redis = Awaited<ReturnType<typeof redisClient>>;
