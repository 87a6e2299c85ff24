import { FlowProducer, Queue, QueueEvents, Worker } from 'bullmq';

const connection = { host: 'redis', maxRetriesPerRequest: null };
const queue = new Queue('mails', { connection });
const events = new QueueEvents('mails', { connection });
await events.waitUntilReady();

const tried = new Map();
const worker = new Worker(
  'mails',
  async (job) => {
    tried.set(job.name, (tried.get(job.name) ?? 0) + 1);
    await new Promise((resolve) => setTimeout(resolve, 20));
    if (job.name === 'fails twice' && job.attemptsMade < 2) throw new Error(`attempt ${job.attemptsMade}`);
    await job.updateProgress(50);
    const children = Object.values(await job.getChildrenValues());
    return children.length > 0 ? children.sort() : `${job.name} to ${job.data.to}`;
  },
  { connection, concurrency: 2 },
);

const retried = await queue.add(
  'fails twice',
  { to: 'eve' },
  { attempts: 3, backoff: { type: 'exponential', delay: 50 } },
);
const later = await queue.add('later', { to: 'ann' }, { delay: 300 });
const urgent = await queue.add('urgent', { to: 'bob', text: 'ü' }, { priority: 1 });
for (const job of [urgent, later, retried]) console.log(await job.waitUntilFinished(events));
console.log([...tried].sort());

const flow = new FlowProducer({ connection });
const { job } = await flow.add({
  name: 'parent',
  queueName: 'mails',
  children: [1, 2].map((n) => ({ name: `child ${n}`, data: { to: `child ${n}` }, queueName: 'mails' })),
});
console.log(await job.waitUntilFinished(events));

await queue.upsertJobScheduler('every', { every: 200, limit: 2 }, { name: 'repeated', data: { to: 'all' } });
await new Promise((resolve) => setTimeout(resolve, 1000));
console.log(
  tried.get('repeated'),
  await queue.getJobCounts('completed', 'failed', 'waiting', 'delayed', 'active'),
);
await Promise.all([worker.close(), events.close(), queue.close(), flow.close()]);
