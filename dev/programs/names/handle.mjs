/** Two arguments meet if they reach one key. Each route is safe against itself, but not against the other. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const CLAIM =
  "if redis.call('sismember', KEYS[2], ARGV[1]) == 1 then return 0 end return redis.call('sadd', KEYS[1], ARGV[1])";

async function claim(own, other, handle) {
  if (isMended) return (await redis.eval(CLAIM, 2, own, other, handle)) ? 201 : 409;
  if (await redis.sismember(other, handle)) return 409;
  return (await redis.sadd(own, handle)) ? 201 : 409; // found
}

serve({
  add: ({ handle }) => claim('people', 'teams', handle),
  change: ({ handle }) => claim('teams', 'people', handle),
});
