import { connectToRedis, isMended, post, serve } from './serve.mjs';

const redis = connectToRedis();
const priceOf = async (name) => (await (await post('prices', { name })).json()).cents;

serve({
  async add({ id }) {
    const names = ['tea', 'coffee'];
    const arrived = [];
    const inOrder = await Promise.all(
      names.map(async (name) => arrived[arrived.push(await priceOf(name)) - 1]),
    );
    const [tea, coffee] = isMended ? inOrder : arrived;
    await redis.hset(`menu:${id}`, { tea, coffee });
  },
  look: ({ id }) => redis.hgetall(`menu:${id}`),
});
