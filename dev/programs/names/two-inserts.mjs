/** Two commits of a refused request prove no undo. A write that reverses them does. */
import { randomUUID } from 'node:crypto';
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();

serve({
  async add({ id }) {
    if (await redis.exists(`seat:${id}`)) return 409;
    const [fare, fee] = [randomUUID(), randomUUID()];
    await redis.hset(`lines:${id}`, fare, 900); // found
    await redis.hset(`lines:${id}`, fee, 50); // found
    if (await redis.set(`seat:${id}`, 'yes', 'NX')) return 200; // found
    if (isMended) await redis.hdel(`lines:${id}`, fare, fee);
    return 409;
  },
  look: ({ id }) => redis.hvals(`lines:${id}`),
});
