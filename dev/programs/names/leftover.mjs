/** A 500 that only the overlap causes is a violation if its request leaves a row behind, even an unread one. */
import { randomUUID } from 'node:crypto';
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();

serve({
  async add({ id }) {
    if (await redis.exists(`seat:${id}`)) return 409;
    if (isMended && !(await redis.set(`seat:${id}`, 'yes', 'NX'))) return 409;
    await redis.hset(`orders:${id}`, randomUUID(), 'open'); // found
    if (!isMended && !(await redis.set(`seat:${id}`, 'yes', 'NX'))) return 500; // found
  },
  look: async ({ id }) => ({ result: await redis.get(`seat:${id}`) }),
});
