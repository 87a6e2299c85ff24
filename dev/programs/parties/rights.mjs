import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
let isAdmin;

serve({
  async look({ user }) {
    isAdmin = user === 'user1';
    await redis.get(`banned:${user}`);
    return (isMended ? user === 'user1' : isAdmin) ? 200 : 403;
  },
  add: async ({ user }) => ({ result: await redis.set(`seen:${user}`, 'yes') }),
});
