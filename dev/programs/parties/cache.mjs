import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const cache = new Map();
const TIME_TO_LIVE_MS = isMended ? 30_000 : 600_000;
const subscriber = connectToRedis().on('message', (_, id) => cache.delete(id));
await subscriber.subscribe('changed');

serve({
  async look({ id }) {
    if (!(cache.get(id)?.untilMs > Date.now()))
      cache.set(id, { price: await redis.get(`price:${id}`), untilMs: Date.now() + TIME_TO_LIVE_MS });
    return { price: cache.get(id).price };
  },
  change: ({ id, price }) => redis.multi().set(`price:${id}`, price).publish('changed', id).exec(),
});
