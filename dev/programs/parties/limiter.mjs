import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();

async function count(key) {
  if (isMended) return (await redis.multi().set(key, 0, 'EX', 60, 'NX').incr(key).exec())[1][1];
  await redis.watch(key);
  const used = Number(await redis.get(key)) + 1;
  return (await redis.multi().set(key, used, 'EX', 60).exec()) === null ? count(key) : used;
}

serve({ look: async () => ((await count('used')) > 1_000 ? 429 : 200) });
