/** Only the loser of a race takes the fallback. A crash between its two writes loses money. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const IF_UNCHANGED = `if (redis.call('get', KEYS[1]) or '0') ~= ARGV[1] then return 0 end
  redis.call('decrby', KEYS[1], 250) redis.call('incrby', KEYS[2], 250) return 1`;

serve({
  async add() {
    const cents = Number(await redis.get('balance'));
    if (await redis.eval(IF_UNCHANGED, 2, 'balance', 'savings', cents)) return;
    if (isMended) {
      await redis.multi().decrby('balance', 250).incrby('savings', 250).exec();
      return;
    }
    await redis.decrby('balance', 250); // found
    await redis.incrby('savings', 250);
  },
  look: () => redis.mget('balance', 'savings'),
});
