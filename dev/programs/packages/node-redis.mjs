import { createClient, createClientPool } from 'redis';

const client = createClient({ url: 'redis://redis:6379', RESP: 3 });
client.on('error', (error) => console.log('error', error.message));
await client.connect();

await client.set('a', 1, { expiration: { type: 'EX', value: 100 } });
await client.hSet('user', { name: 'Zoë', age: 31 });
console.log(await client.get('a'), { ...(await client.hGetAll('user')) });
await client.zAdd('scores', [
  { score: 1.5, value: 'x' },
  { score: 1, value: 'y' },
]);
console.log(await client.zRangeWithScores('scores', 0, -1), await client.zScore('scores', 'x'));
console.log(await client.sAdd('set', ['p', 'q']), (await client.sMembers('set')).sort());
console.log(await client.multi().incr('a').incrBy('a', 5).exec());
console.log(await client.eval('return {KEYS[1], ARGV[1], 7}', { keys: ['k'], arguments: ['v'] }));

// Optimistic locking: of two clients that watch the same key, one must retry.
const pool = await createClientPool({ url: 'redis://redis:6379' }).connect();
const spend = () =>
  pool.execute(async (own) => {
    await own.watch('a');
    const left = Number(await own.get('a'));
    await new Promise((resolve) => setTimeout(resolve, 20));
    return own
      .multi()
      .set('a', left - 1)
      .exec();
  });
const results = await Promise.allSettled([spend(), spend()]);
console.log(
  results.map(({ status, reason }) => reason?.constructor.name ?? status).sort(),
  await client.get('a'),
);

const subscriber = client.duplicate();
await subscriber.connect();
const heard = new Promise((resolve) => subscriber.subscribe('news', resolve));
while ((await client.publish('news', 'hello')) === 0);
console.log(await heard);

await client.xAdd('log', '1-1', { line: 'first' });
console.log(JSON.stringify(await pool.xRead({ key: 'log', id: '0' })));
const names = [];
for await (const keys of client.scanIterator({ COUNT: 2 })) names.push(...keys);
console.log(names.sort());
await client.lPush('a', 'x').catch((error) => console.log(error.message));
await Promise.all([client.close(), subscriber.close(), pool.close()]);
