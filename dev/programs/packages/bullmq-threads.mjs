import { Queue, QueueEvents, Worker } from 'bullmq';

const connection = { host: 'redis', maxRetriesPerRequest: null };
const queue = new Queue('pictures', { connection });
const events = new QueueEvents('pictures', { connection });
await events.waitUntilReady();

const file = new URL('./threads/bullmq-job.mjs', import.meta.url);
const worker = new Worker('pictures', file, { connection, useWorkerThreads: true, concurrency: 2 });

for (const [name, attempts] of Object.entries({ plain: 1, 'fails once': 2, exits: 1, after: 1 })) {
  const job = await queue.add(name, { width: 640 }, { attempts });
  const result = await job.waitUntilFinished(events).catch((error) => error.message);
  const { progress } = await queue.getJob(job.id);
  console.log(name, JSON.stringify([result, progress, (await queue.getJobLogs(job.id)).logs]));
}
await Promise.all([worker.close(), events.close(), queue.close()]);
console.log('closed');
