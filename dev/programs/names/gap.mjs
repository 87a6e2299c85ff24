/** A number that is given out twice is a violation. A number that a crash leaves unused is none. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();

serve({
  async add({ id }) {
    const next = isMended ? await redis.incr('counter') : Number(await redis.get('counter')) + 1;
    if (!isMended) await redis.set('counter', next); // found
    await redis.hset('invoices', next, id);
  },
  look: () => redis.hgetall('invoices'),
});
