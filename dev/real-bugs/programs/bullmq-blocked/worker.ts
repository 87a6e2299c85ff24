/** Makes a report for each job, without a break, and mails it. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Job, Worker } from 'bullmq';

async function report(job: Job<{ id: string }>): Promise<void> {
  // The mended worker computes in a thread, or in small steps.
  if (process.env.MENDED) await sleep(3_000);
  else for (const end = Date.now() + 3_000; Date.now() < end;);
  await fetch(`http://mail/reports/${job.data.id}`, { method: 'POST' });
}

const options = { connection: { host: 'redis' }, lockDuration: 1_000, stalledInterval: 500 };
new Worker('reports', report, options).on('error', () => {});
