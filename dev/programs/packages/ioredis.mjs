import Redis from 'ioredis';

const redis = new Redis({ host: 'redis', keyPrefix: 'shop:' });
const listener = new Redis('redis://redis:6379');

// A cache, a session, a leaderboard.
await redis.set('cache', 'warm', 'EX', 60);
console.log(await redis.get('cache'), await redis.ttl('cache'), await redis.set('cache', 'cold', 'NX'));
await redis.hset('session', { user: 'ann', visits: 1 });
await redis.hincrby('session', 'visits', 2);
console.log(await redis.hgetall('session'));
await redis.zadd('scores', 10, 'ann', 20.5, 'bob', 15, 'eve');
console.log(await redis.zrevrange('scores', 0, 1, 'WITHSCORES'));

// Commands that leave together, and all or none of them.
console.log(await redis.pipeline().incr('n').get('nothing').incr('n').exec());
console.log(await redis.multi().incr('n').incr('n').exec());

// A script as a command.
redis.defineCommand('take', {
  numberOfKeys: 1,
  lua: `
    local left = tonumber(redis.call('GET', KEYS[1]) or ARGV[1])
    if left <= 0 then return -1 end
    redis.call('SET', KEYS[1], left - 1, 'PX', 5000)
    return left - 1`,
});
console.log(await redis.take('tokens', 2), await redis.take('tokens', 2), await redis.take('tokens', 2));

// Publishing, and waiting for what others push.
await listener.psubscribe('news.*');
const heard = new Promise((resolve) => listener.on('pmessage', (...all) => resolve(all)));
await redis.publish('news.today', 'hello ü');
console.log(await heard);
const plain = new Redis({ host: 'redis' });
const worker = new Redis({ host: 'redis' });
const job = worker.blpop('jobs', 5);
await plain.rpush('jobs', 'first');
console.log(await job, await worker.blpop('jobs', 0.05));

// A stream that two consumers share.
await plain.xgroup('CREATE', 'events', 'readers', '$', 'MKSTREAM');
const read = (name) =>
  worker.xreadgroup('GROUP', 'readers', name, 'COUNT', 1, 'BLOCK', 1000, 'STREAMS', 'events', '>');
const waiting = read('one');
await plain.xadd('events', '1-1', 'kind', 'paid');
await plain.xadd('events', '1-2', 'kind', 'sent');
console.log(JSON.stringify(await waiting), JSON.stringify(await read('two')));
console.log(await plain.xack('events', 'readers', '1-1'), (await plain.xpending('events', 'readers'))[0]);

const keys = [];
for await (const some of redis.scanStream({ match: 'shop:s*' })) keys.push(...some);
console.log(keys.sort());
await redis.lpush('cache', 'x').catch((error) => console.log(error.name, error.message));
await Promise.all([redis.quit(), listener.quit(), plain.quit(), worker.quit()]);
