import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
let current;

serve({
  add: async ({ user }) => ({ result: await redis.set(`note:${user}`, `the note of ${user}`) }),
  async look({ user }) {
    current = user;
    await redis.get(`banned:${user}`);
    return { note: await redis.get(`note:${isMended ? user : current}`) };
  },
});
