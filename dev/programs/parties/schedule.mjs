import { Queue, Worker } from 'bullmq';
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const connection = { host: 'redis' };
const HOLD_MS = 30 * 60_000;

async function expire() {
  for (const id of await redis.zrangebyscore('held', 0, Date.now() - HOLD_MS)) {
    const wasHeld = (await redis.zrem('held', id)) > 0;
    if (wasHeld || !isMended) await redis.hset('states', id, 'expired');
  }
}
new Worker('sweeps', expire, { connection }).on('error', () => {});
await new Queue('sweeps', { connection }).upsertJobScheduler('expire', { pattern: '*/15 * * * *' });

const CONFIRM = `if redis.call('ZREM', KEYS[1], ARGV[1]) == 0 then return 409 end
  redis.call('HSET', KEYS[2], ARGV[1], 'confirmed') return 200`;

serve({
  add: ({ id }) => redis.multi().zadd('held', Date.now(), id).hset('states', id, 'held').exec(),
  change: ({ id }) => redis.eval(CONFIRM, 2, 'held', 'states', id),
  look: async ({ id }) => ({ state: await redis.hget('states', id) }),
});
