/** Sells seats: each to one person, whichever replica is asked, and however often. */
import express from 'express';
import { Redis } from 'ioredis';
import { limits } from './redis-limits.mjs';
import { drainOnSigterm } from './serve.mjs';

const redis = new Redis({ host: 'redis', ...limits });
redis.on('error', () => undefined);

/** In one step, so that no crash leaves a seat without its ticket. */
const SELL = `
  if (redis.call('set', KEYS[1], ARGV[1], 'NX', 'GET') or ARGV[1]) ~= ARGV[1] then return 0 end
  redis.call('hset', KEYS[2], ARGV[1], 'paid')
  return 1`;

/** @returns whether the person has the seat now */
async function sell(seat, person) {
  const [key, tickets] = [`seat:${seat}`, `tickets:${seat}`];
  if (!process.env.MISTAKE) return (await redis.eval(SELL, 2, key, tickets, person)) === 1;
  if (((await redis.get(key)) ?? person) !== person) return false;
  await redis.multi().set(key, person).hset(tickets, person, 'paid').exec();
  return true;
}

const box = express();
box.use(express.json());
box.post('/seats/:seat', async ({ params: { seat }, body: { person } }, response) => {
  response.json(await sell(seat, person));
});
box.get('/tickets', async (_request, response) => {
  const keys = await redis.keys('tickets:*');
  response.json(await Promise.all(keys.map(async (key) => [key.slice(8), await redis.hkeys(key)])));
});
drainOnSigterm(box.listen(80), () => redis.disconnect());
