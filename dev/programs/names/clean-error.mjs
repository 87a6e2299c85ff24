/** A 500 that only the overlap causes is a warning if its request leaves nothing behind. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();

serve({
  async add({ id }) {
    if (await redis.exists(`seat:${id}`)) return 409;
    if (!(await redis.set(`seat:${id}`, 'yes', 'NX'))) return isMended ? 409 : 500; // found
  },
  look: async ({ id }) => ({ result: await redis.get(`seat:${id}`) }),
});
