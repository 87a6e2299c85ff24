import { daily } from './cron.mjs';
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const OPEN = "if redis.call('sadd', 'orders', ARGV[1]) == 1 then redis.call('sadd', 'open', ARGV[1]) end";

daily(async (dueMs) => {
  if (isMended && !(await redis.set(`lock:${dueMs}`, 'taken', 'EX', 3_600, 'NX'))) return;
  for (const id of await redis.smembers('open'))
    await redis.multi().rpush('bills', id).srem('open', id).exec();
});

serve({
  add: async ({ id }) => ({ result: await redis.eval(OPEN, 0, id) }),
  look: () => redis.lrange('bills', 0, -1),
});
