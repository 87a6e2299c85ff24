import { Queue, QueueEvents, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { groupFrom } from './group.mjs';

const connection = { sentinels: groupFrom(process.env), name: 'mymaster', maxRetriesPerRequest: null };
const queue = new Queue('mails', { connection });
const events = new QueueEvents('mails', { connection });
const sent = [];
const worker = new Worker(
  'mails',
  async ({ name, data }) => {
    await new Promise((resolve) => setTimeout(resolve, 20));
    sent.push(name);
    return `${name} to ${data.to}`;
  },
  { connection, concurrency: 2 },
);
for (const one of [queue, events, worker]) one.on('error', () => undefined);
await events.waitUntilReady();

const before = await queue.add('before', { to: 'ann' });
console.log(await before.waitUntilFinished(events));
await queue.add('later', { to: 'bob' }, { delay: 30_000 });
const redis = new Redis(connection);
redis.on('error', () => undefined);
await redis.set('written', 'yes');
console.log('replicas that have it:', await redis.wait(1, 5_000));
console.log('the master may go');

while ((await redis.role())[2].length > 0) await new Promise((resolve) => setTimeout(resolve, 100));
const after = await Promise.all([1, 2, 3].map((n) => queue.add(`after ${n}`, { to: 'eve' })));
for (const job of after) console.log(await job.waitUntilFinished(events));
console.log(sent.sort(), await queue.getJobCounts('completed', 'failed', 'waiting', 'delayed', 'active'));
redis.disconnect();
await Promise.all([worker.close(), events.close(), queue.close()]);
