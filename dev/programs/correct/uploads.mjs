/** Uploads in parts. A loop converts the complete ones, and clients wait for that with a long poll. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { limits } from './redis-limits.mjs';
import { drainOnSigterm, serveJson } from './serve.mjs';

const redis = new Redis({ host: 'redis', ...limits }).on('error', console.error);

const routes = {
  uploads: (id) => redis.hsetnx(`upload:${id}`, 'name', id),
  parts: (id, part) => redis.hset(`parts:${id}`, part, 'data'),
  completions: (id) => redis.sadd('complete', id),
  async results(id) {
    for (const untilMs = performance.now() + 3_000; performance.now() < untilMs; await sleep(250))
      if (await redis.exists(`result:${id}`)) return 'converted';
    throw new Error('not yet');
  },
};

/** An upload leaves the set together with its result, so a crash only repeats the work. */
async function convert() {
  for (const id of await redis.smembers('complete'))
    await redis.multi().set(`result:${id}`, 'converted').srem('complete', id).exec();
}
setInterval(() => convert().catch(console.error), 500);

const server = serveJson(({ url }) => {
  const [, route, ...values] = url.split('/');
  return routes[route](...values);
});
drainOnSigterm(server, () => redis.disconnect());
