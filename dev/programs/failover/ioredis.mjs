import { Redis } from 'ioredis';
import { groupFrom } from './group.mjs';

const group = { sentinels: groupFrom(process.env), name: 'mymaster' };
const redis = new Redis(group);
const reader = new Redis({ ...group, role: 'slave' });
const listener = new Redis(group);
for (const one of [redis, reader, listener]) one.on('error', () => undefined);

await listener.subscribe('news');
const heard = new Promise((resolve) => listener.on('message', (...all) => resolve(all)));
await redis.set('counter', 1);
await redis.eval(`redis.call('HSET', KEYS[1], 'by', 'script')`, 1, 'hash');
console.log('replicas that have it:', await redis.wait(1, 5_000));
console.log(await reader.get('counter'), await reader.hgetall('hash'), (await reader.role())[0]);
await reader.set('counter', 9).catch((error) => console.log(error.message));
const [, , [[host, port]]] = await redis.role();
console.log('the master may go');

// Answers arrive when another server is the master.
while ((await redis.role())[2].length > 0) await new Promise((resolve) => setTimeout(resolve, 100));
console.log(await redis.incr('counter'), await redis.hgetall('hash'));
console.log([redis.stream.remoteAddress, `${redis.stream.remotePort}`].join() === [host, port].join());
// The listener may connect later.
const publishing = setInterval(() => redis.publish('news', 'still here'), 100);
console.log(await heard);
clearInterval(publishing);
for (const one of [redis, reader, listener]) one.disconnect();
