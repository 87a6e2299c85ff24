// Small libraries for the tests of report cards. Each is correct, unless it is given the name of a bug.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const redis = new Redis('redis://redis').on('error', () => {});
const ifOwn = (command) => `if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call(${command}) end`;
const NOW = `local time = redis.call('TIME') local now = time[1] * 1000 + math.floor(time[2] / 1000)`;
const PRUNE = `${NOW} for _, key in ipairs(KEYS) do redis.call('ZREMRANGEBYSCORE', key, 0, now) end`;
const ADD = `redis.call('ZADD', KEYS[1], now + 2000, ARGV[1]) return 1`;

/** A new connection watches nothing, and the driver sends the transaction again on that. */
async function takeByWatching(name, owner) {
  await redis.watch(name);
  if (await redis.get(name)) return !(await redis.unwatch());
  return (await redis.multi().set(name, owner, 'PX', 2_000).exec()) !== null;
}

export const renewingLock =
  (bug, pollMs = 100) =>
  async (name, work) => {
    const owner = randomUUID();
    if (bug === 'expiry-apart') {
      while (!(await redis.set(name, owner, 'NX'))) await sleep(100);
      await redis.pexpire(name, 2_000);
    } else if (bug === 'watch-alone') while (!(await takeByWatching(name, owner))) await sleep(100);
    else while (!(await redis.set(name, owner, 'PX', 2_000, 'NX'))) await sleep(pollMs);
    let renewals = 0;
    const renew = async () => {
      renewals += 1;
      if (bug === 'few-renewals' && renewals > 12) return;
      if (bug !== 'renewal-apart') await redis.eval(ifOwn("'PEXPIRE', KEYS[1], 2000"), 1, name, owner);
      else if ((await redis.get(name)) === owner) await redis.set(name, owner, 'PX', 2_000);
    };
    const timer = setInterval(() => renew().catch(() => {}), 600);
    try {
      await work();
    } finally {
      clearInterval(timer);
      await redis.eval(ifOwn("'DEL', KEYS[1]"), 1, name, owner);
    }
  };

/** It has two permits. */
export const semaphore = (bug) => async (name, work) => {
  const owner = randomUUID();
  const take = async () => {
    if (bug !== 'count-apart')
      return redis.eval(`${PRUNE} if redis.call('ZCARD', KEYS[1]) < 2 then ${ADD} end`, 1, name, owner);
    const count = await redis.eval(`${PRUNE} return redis.call('ZCARD', KEYS[1])`, 1, name);
    return count < 2 && redis.eval(`${NOW} ${ADD}`, 1, name, owner);
  };
  while (!(await take())) await sleep(100);
  if (bug === 'long-permit') await redis.zincrby(name, 10_000, owner);
  if (bug === 'permit-without-lease') await redis.zadd(name, '+inf', owner);
  await work().finally(() => redis.zrem(name, owner));
};

export const readWriteLock =
  (bug) =>
  async (name, work, { mode }) => {
    const owner = randomUUID();
    const [own, other] = mode === 'read' ? ['readers', 'writers'] : ['writers', 'readers'];
    const isFree = `redis.call('ZCARD', KEYS[2]) == 0 and (ARGV[2] == 'read' or redis.call('ZCARD', KEYS[1]) == 0)`;
    while (!(await redis.eval(`${PRUNE} if ${isFree} then ${ADD} end`, 2, own, other, owner, mode)))
      await sleep(100);
    await work().finally(async () => {
      // The driver sends a command again if its response is lost. This one then removes a second reader.
      if (bug === 'any-reader-leaves' && mode === 'read' && (await redis.zscore(own, owner)))
        return redis.zpopmax(own);
      const isLast = bug === 'last-reader-clears' && mode === 'read' && (await redis.zcard(own)) === 1;
      await (isLast ? redis.del(own) : redis.zrem(own, owner));
    });
  };

export const barrier =
  (bug) =>
  async (name, { parties, participant, generation, signal }) => {
    const key = `${name}:${generation}`;
    await (bug === 'counts-twice' ? redis.rpush(key, participant) : redis.sadd(key, participant));
    const count = () => (bug === 'counts-twice' ? redis.llen(key) : redis.scard(key));
    while ((await count()) < parties) await sleep(100, undefined, { signal });
  };
