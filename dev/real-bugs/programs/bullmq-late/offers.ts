/** Makes offers, and withdraws each with a delayed job. It reports the longest delay past a deadline. */
import { createServer } from 'node:http';
import { type Job, Queue, Worker } from 'bullmq';

const options = { connection: { host: 'redis' } };
const deadlines = new Queue('deadlines', options).on('error', console.error);
let worstMs = 0;

async function withdraw(job: Job<{ endsAt: number }>): Promise<void> {
  worstMs = Math.max(worstMs, Date.now() - job.data.endsAt);
}
new Worker('deadlines', withdraw, options).on('error', console.error);

createServer(async (request, response) => {
  if (request.url === '/worst') return void response.end(String(worstMs));
  const delay = Number(request.url!.slice(1));
  await deadlines.add('withdraw', { endsAt: Date.now() + delay }, { delay });
  response.end('offered');
}).listen(80);
