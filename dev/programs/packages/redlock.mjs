import Redis from 'ioredis';
import Redlock from 'redlock';

const clients = ['redis-1', 'redis-2', 'redis-3'].map((host) => new Redis({ host }));
const redlock = new Redlock(clients, { retryCount: 100, retryDelay: 20, retryJitter: 10 });

// Two clients that request the same lock get it one after the other.
let inside = 0;
const order = [];
const work = (name) =>
  redlock.using(['order:1'], 5000, async (signal) => {
    inside += 1;
    order.push(inside);
    await new Promise((resolve) => setTimeout(resolve, 100));
    inside -= 1;
    return `${name} ${signal.aborted}`;
  });
console.log(await Promise.all([work('ann'), work('bob')]), order);

const lock = await redlock.acquire(['a', 'b'], 10_000);
const impatient = new Redlock(clients, { retryCount: 0 });
await impatient.acquire(['b'], 1000).catch((error) => console.log(error.name, error.message));
const longer = await lock.extend(20_000);
await longer.release();
const next = await impatient.acquire(['b'], 100);
console.log(next.resources);
await new Promise((resolve) => setTimeout(resolve, 200));
await next.release().catch((error) => console.log(error.name));
