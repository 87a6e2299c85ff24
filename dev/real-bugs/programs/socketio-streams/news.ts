/** Sends numbered messages to all listeners. With MENDED=1, it keeps sessions in memory and not in Redis. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { createAdapter } from '@socket.io/redis-streams-adapter';
import { Redis } from 'ioredis';
import { Server } from 'socket.io';

const io = new Server(80, {
  connectionStateRecovery: {},
  ...(!process.env.MENDED && { adapter: createAdapter(new Redis({ host: 'redis' }).on('error', () => {})) }),
});

const sender = randomUUID().slice(0, 4);
for (let n = 1; ; n += 1) {
  io.emit('message', { sender, n });
  await sleep(Math.random() * 60);
}
