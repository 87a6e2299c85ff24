/** A race at a limit counts, however many requests it takes to get there. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const LIMIT = 200;
const TAKE =
  "if tonumber(redis.call('get', KEYS[1]) or 0) >= tonumber(ARGV[1]) then return 0 end return redis.call('incr', KEYS[1])";

serve({
  async add() {
    if (isMended) return (await redis.eval(TAKE, 1, 'vouchers', LIMIT)) ? 201 : 409;
    if (Number(await redis.get('vouchers')) >= LIMIT) return 409;
    await redis.incr('vouchers'); // found
    return 201;
  },
});
