import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const DEMOTE =
  "if redis.call('sismember', KEYS[1], ARGV[1]) == 1 then return 0 end redis.call('sadd', KEYS[1], ARGV[2]) return 1";

serve({
  async change({ user, to }) {
    if (isMended) return (await redis.eval(DEMOTE, 1, 'demoted', user, to)) ? 200 : 403;
    if (await redis.sismember('demoted', user)) return 403;
    await redis.sadd('demoted', to);
  },
  add: async () => ({ result: await redis.del('demoted') }),
});
