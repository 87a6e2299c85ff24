/** A number that a route reads counts, whatever its key. A second delivery must not move it. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const SELL_ONCE =
  "if redis.call('sadd', KEYS[1], ARGV[1]) == 1 then redis.call('hincrby', KEYS[2], 'sold', ARGV[2]) end";

serve({
  async deliver({ purchase, tickets }) {
    if (isMended) await redis.eval(SELL_ONCE, 2, 'handled', 'event:1', purchase, tickets);
    else await redis.hincrby('event:1', 'sold', tickets); // found
  },
  look: () => redis.hgetall('event:1'),
});
