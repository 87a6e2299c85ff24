// One Lua script takes the lock and increments the fencing token.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const redis = new Redis('redis://redis').on('error', () => {});
const take =
  "if redis.call('SET', KEYS[1], ARGV[1], 'PX', 2000, 'NX') then return redis.call('INCR', KEYS[2]) end";
const release = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";

export async function withLock(name: string, work: (held: { token: unknown }) => Promise<void>) {
  const owner = randomUUID();
  let token;
  while (!(token = await redis.eval(take, 2, name, `${name}:token`, owner))) await sleep(100);
  await work({ token }).finally(() => redis.eval(release, 1, name, owner));
}
