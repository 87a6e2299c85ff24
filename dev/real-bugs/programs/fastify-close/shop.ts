/** Takes orders. At SIGTERM, it ends those that it has begun. */
import { setTimeout as sleep } from 'node:timers/promises';
import Fastify from 'fastify';

const shop = Fastify();
shop.post('/orders/:id', () => sleep(100, 'ordered'));
process.on('SIGTERM', async () => {
  if (process.env.MENDED) setInterval(() => shop.server.closeIdleConnections(), 200);
  await shop.close();
  process.exit(0);
});
await shop.listen({ host: '0.0.0.0', port: 80 });
