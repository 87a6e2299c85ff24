/** A small difference hides no large one. The first pause shows a wrong former editor, a later one lost money. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const CHANGE = `redis.call('hset', KEYS[1], 'former', redis.call('hget', KEYS[1], 'editor') or '', 'editor', ARGV[1])
  redis.call('incrby', KEYS[2], 250)`;

serve({
  async change({ user }) {
    if (isMended) return redis.eval(CHANGE, 2, 'sheet', 'balance', user);
    const former = (await redis.hget('sheet', 'editor')) ?? '';
    await redis.hset('sheet', 'former', former, 'editor', user); // may be found
    const cents = Number(await redis.get('balance'));
    await redis.set('balance', cents + 250); // found
  },
  look: async () => ({ sheet: await redis.hgetall('sheet'), cents: await redis.get('balance') }),
});
