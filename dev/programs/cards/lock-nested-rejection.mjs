// A re-entrant lock. Wrong: the inner call rejects each time, after its work is done.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const redis = new Redis('redis://redis').on('error', () => {});
const release = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";
const held = new Set();

export async function withLock(name, work, { owner }) {
  if (held.has(`${name} ${owner}`)) {
    await work();
    throw new Error('cannot release a lock that this call did not take');
  }
  const id = randomUUID();
  while (!(await redis.set(name, id, 'PX', 2_000, 'NX'))) await sleep(100);
  held.add(`${name} ${owner}`);
  await work().finally(() => (held.delete(`${name} ${owner}`), redis.eval(release, 1, name, id)));
}
