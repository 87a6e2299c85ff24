import { fileURLToPath } from 'node:url';
import { Queue, QueueEvents, Worker } from 'bullmq';

const connection = { host: 'redis' };
const queue = new Queue('images', { connection });
const events = new QueueEvents('images', { connection });
await events.waitUntilReady();

const processor = fileURLToPath(new URL('children/processor.mjs', import.meta.url));
const worker = new Worker('images', processor, { connection, concurrency: 2 });

for (const name of ['works', 'throws', 'exits once']) {
  const job = await queue.add(name, { width: 640, parent: process.pid }, { attempts: 2 });
  console.log(name, await job.waitUntilFinished(events).catch(({ message }) => message));
  const { progress, attemptsMade } = await queue.getJob(job.id);
  console.log(progress, attemptsMade, (await queue.getJobLogs(job.id)).logs);
}
console.log(await queue.getJobCounts('completed', 'failed'));
await Promise.all([worker.close(), events.close(), queue.close()]);
