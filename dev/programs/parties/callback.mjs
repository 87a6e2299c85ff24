import { connectToRedis, isMended, post, serve } from './serve.mjs';

const redis = connectToRedis();

serve({
  async add({ id }) {
    if (isMended) await redis.sadd('waiting', id);
    await post('invitations', { id });
    if (!isMended) await redis.sadd('waiting', id);
  },
  accept: async ({ id }) => ((await redis.smove('waiting', 'friends', id)) ? 200 : 404),
  look: async ({ id }) => ({ isFriend: await redis.sismember('friends', id) }),
});
