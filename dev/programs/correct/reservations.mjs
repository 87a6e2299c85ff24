/**
 * Reserves seats by locks in a Redis that fails over. A failover forgets locks, so the store has the last
 * word.
 */
import express from 'express';
import { Redis } from 'ioredis';
import { limits } from './redis-limits.mjs';
import { drainOnSigterm } from './serve.mjs';

const locks = new Redis({
  name: 'mymaster',
  sentinels: [1, 2, 3].map((n) => ({ host: `sentinel-${n}`, port: 26379 })),
  sentinelCommandTimeout: 2_000,
  // The master has become a replica.
  reconnectOnError: ({ message }) => message.startsWith('READONLY'),
  ...limits,
});
const store = new Redis({ host: 'store', ...limits });
for (const one of [locks, store]) one.on('error', () => undefined);

const RESERVE = `
  if (redis.call('set', KEYS[1], ARGV[1], 'NX', 'GET') or ARGV[1]) ~= ARGV[1] then return 0 end
  redis.call('hset', KEYS[2], ARGV[1], 'yes')
  return 1`;

async function reserve(seat, person) {
  // The lock has the person's name, so a repeated request gets past it.
  const holder = await locks.set(`lock:${seat}`, person, 'PX', 60_000, 'NX', 'GET');
  if ((holder ?? person) !== person) return false;
  if (!process.env.MISTAKE)
    return (await store.eval(RESERVE, 2, `owner:${seat}`, `reserved:${seat}`, person)) === 1;
  await store.hset(`reserved:${seat}`, person, 'yes');
  return true;
}

const desk = express();
desk.use(express.json());
desk.post('/seats/:seat', async ({ params: { seat }, body: { person } }, response) => {
  response.json(await reserve(seat, person));
});
desk.get('/seats', async (_request, response) => {
  const keys = await store.keys('reserved:*');
  response.json(await Promise.all(keys.map(async (key) => [key.slice(9), await store.hkeys(key)])));
});
drainOnSigterm(desk.listen(80), () => [locks, store].forEach((one) => one.disconnect()));
