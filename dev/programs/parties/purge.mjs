import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const DAY_MS = 86_400_000;
const IF_IN_BIN =
  "if redis.call('zrem', KEYS[1], ARGV[1]) == 1 then redis.call('hdel', KEYS[2], ARGV[1]) end";

setInterval(async () => {
  for (const id of await redis.zrangebyscore('bin', 0, Date.now() - 7 * DAY_MS))
    await (isMended
      ? redis.eval(IF_IN_BIN, 2, 'bin', 'notes', id)
      : redis.multi().hdel('notes', id).zrem('bin', id).exec());
}, 3_600_000);

serve({
  add: ({ id }) => redis.multi().hset('notes', id, 'text').zadd('bin', Date.now(), id).exec(),
  change: async ({ id }) => ((await redis.zrem('bin', id)) ? 200 : 404),
  look: async ({ id }) => ((await redis.hexists('notes', id)) ? 200 : 404),
});
