/** Renders the jobs of a Redis stream. It takes over those that another worker has left. */
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from './renders-redis.mjs';

const CREATE = "redis.pcall('xgroup', 'create', KEYS[1], 'workers', '0', 'MKSTREAM')";
/** If two workers have one job, only the first reports it. */
const FINISH = `
  if redis.call('xack', KEYS[1], 'workers', ARGV[1]) == 1 then
    redis.call('xadd', KEYS[2], '*', 'job', ARGV[2])
  end`;

let isStopping = false;
process.once('SIGTERM', () => (isStopping = true));
const redis = await connect();
await redis('EVAL', CREATE, 1, 'jobs');

async function nextJobs() {
  const [, left] = await redis('XAUTOCLAIM', 'jobs', 'workers', hostname(), 5_000, '0', 'COUNT', 10);
  if (left.length > 0 && !process.env.MISTAKE) return left;
  const group = ['GROUP', 'workers', hostname()];
  const read = await redis('XREADGROUP', ...group, 'COUNT', 10, 'BLOCK', 2_000, 'STREAMS', 'jobs', '>');
  return read?.jobs ?? [];
}

async function render([id, [, job]]) {
  await sleep(200);
  await redis('EVAL', FINISH, 2, 'jobs', 'rendered', id, job);
}

while (!isStopping) await Promise.all((await nextJobs()).map(render));
process.exit(0);
