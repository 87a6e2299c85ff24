export default async function resize(job) {
  await job.updateProgress(50);
  await job.log(`attempt ${job.attemptsMade}`);
  if (job.name === 'throws') throw new Error('not an image');
  if (job.name === 'exits once' && job.attemptsMade === 0) process.exit(3);
  return { width: job.data.width / 2, isChild: process.pid !== job.data.parent };
}
