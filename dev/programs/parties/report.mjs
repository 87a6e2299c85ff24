import { daily } from './cron.mjs';
import { connectToRedis, isMended, post, serve } from './serve.mjs';

const redis = connectToRedis();

daily(async (dueMs) => {
  if (isMended && !(await redis.set(`lock:${dueMs}`, 'taken', 'EX', 3_600, 'NX'))) return;
  await post('reports', { orders: await redis.scard('orders') });
});

serve({ add: async ({ id }) => ({ isNew: await redis.sadd('orders', id) }) });
