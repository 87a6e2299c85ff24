import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const redis = new Redis('redis://redis').on('error', () => {});
const ifMine = (command) => `if redis.call('GET', KEYS[1]) == ARGV[1] then return ${command} end return 0`;

// The mistake, unless it `tells`: Redis refuses the renewal, and the leader is never told.
export const election = (tells) =>
  async function lead(name, work, { owner }) {
    while (!(await redis.set(name, owner, 'PX', 2000, 'NX'))) await sleep(200);
    const lost = new AbortController();
    const timer = setInterval(async () => {
      const isRenewed = await redis
        .eval(ifMine("redis.call('PEXPIRE', KEYS[1], 2000)"), 1, name, owner)
        .catch(() => 0);
      if (!isRenewed && tells) lost.abort();
    }, 700);
    try {
      await work({ signal: lost.signal });
    } finally {
      clearInterval(timer);
      await redis.eval(ifMine("redis.call('DEL', KEYS[1])"), 1, name, owner);
    }
  };
