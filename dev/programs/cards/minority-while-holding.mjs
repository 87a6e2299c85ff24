import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
const servers = [1, 2, 3].map((n) => new Redis(`redis://redis-${n}`).on('error', () => {}));
const ifMine = (command) => `if redis.call('GET', KEYS[1]) == ARGV[1] then return ${command} end return 0`;
const RENEW = ifMine("redis.call('PEXPIRE', KEYS[1], 2000)"),
  RELEASE = ifMine("redis.call('DEL', KEYS[1])");
const votes = async (ask) =>
  (await Promise.all(servers.map((one) => Promise.race([ask(one).catch(() => 0), sleep(100, 0)])))).filter(
    Boolean,
  ).length;

export async function withLock(name, work, { owner }) {
  let id;
  for (let attempt = 0; ; attempt += 1) {
    id = `${owner}:${attempt}`;
    if ((await votes((one) => one.set(name, id, 'PX', 2000, 'NX'))) >= 2) break;
    await votes((one) => one.eval(RELEASE, 1, name, id));
    await sleep(150 + Math.random() * 150);
  }
  let isHeld = true;
  (async () => {
    // The mistake: a renewal waits for all three servers, so one silent server ends the renewals.
    while ((await sleep(600, true)) && isHeld)
      await Promise.allSettled(servers.map((one) => one.eval(RENEW, 1, name, id)));
  })();
  try {
    await work();
  } finally {
    isHeld = false;
    await votes((one) => one.eval(RELEASE, 1, name, id));
  }
}
