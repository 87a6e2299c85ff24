import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const isFirst = isMended ? await redis.set('seeded', 'yes', 'NX') : !(await redis.exists('seeded'));
if (isFirst) await redis.multi().incrby('stock', 100).set('seeded', 'yes').exec();

serve({
  add: async () => ({ left: await redis.decr('stock') }),
  look: async () => ({ left: await redis.get('stock') }),
});
