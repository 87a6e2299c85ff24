/** Only the loser of a race retries. Its retry has no guard, so it loses the write of a third request. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const IF_UNCHANGED = `if (redis.call('get', KEYS[1]) or '0') ~= ARGV[1] then return 0 end
  redis.call('set', KEYS[1], ARGV[2]) return 1`;

async function add() {
  const cents = Number(await redis.get('balance'));
  if (await redis.eval(IF_UNCHANGED, 1, 'balance', cents, cents + 250)) return;
  if (isMended) return add();
  const latest = Number(await redis.get('balance'));
  await redis.set('balance', latest + 250); // found
}

serve({ add, look: async () => ({ cents: await redis.get('balance') }) });
