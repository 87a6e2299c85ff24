/** A refused request may leave its row behind if it marks that row as failed. */
import { randomUUID } from 'node:crypto';
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();

serve({
  async add({ id }) {
    if (await redis.exists(`seat:${id}`)) return 409;
    const order = randomUUID();
    await redis.hset(`orders:${id}`, order, 'open'); // found
    if (await redis.set(`seat:${id}`, 'yes', 'NX')) return 200; // found
    if (isMended) await redis.hset(`orders:${id}`, order, 'failed');
    return 409;
  },
  look: async ({ id }) => (await redis.hvals(`orders:${id}`)).filter((state) => state === 'open'),
});
