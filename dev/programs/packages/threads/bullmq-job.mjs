import { isMainThread } from 'node:worker_threads';

export default async function resize(job) {
  await job.log(`attempt ${job.attemptsMade}`);
  if (job.name === 'fails once' && job.attemptsMade === 0) throw new Error('no memory');
  if (job.name === 'exits') process.exit(3);
  await job.updateProgress(50);
  return { width: job.data.width / 2, isMainThread };
}
