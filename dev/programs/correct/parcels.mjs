/** Takes orders of parcels, and sends them later. Each replica does both. */
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { limits } from './redis-limits.mjs';
import { drainOnSigterm, serveJson } from './serve.mjs';

const redis = new Redis({ host: 'redis', ...limits });
// A queue keeps the error if its first commands fail. So they wait for Redis, and `inTime` is the limit.
const patient = {
  host: 'redis',
  connectTimeout: 2_000,
  maxRetriesPerRequest: null,
  retryStrategy: () => 500,
};
const queue = new Queue('parcels', { connection: { ...patient, socketTimeout: 3_000 } });

const worker = new Worker(
  'parcels',
  async ({ data: { parcel } }) => {
    // Another worker may have sent it, and died before it could say so.
    const number = process.env.MISTAKE ? await redis.incr('shipments') : parcel;
    await sleep(20);
    await redis.sadd(`sent:${parcel}`, number);
  },
  {
    // Longer than it blocks while it waits for a job.
    connection: { ...patient, socketTimeout: 11_000 },
    concurrency: 5,
    lockDuration: 4_000,
    stalledInterval: 2_000,
    maxStalledCount: 1_000,
  },
);
for (const one of [queue, redis, worker]) one.on('error', () => undefined);

const options = { attempts: 1_000, backoff: { type: 'fixed', delay: 200 } };

function inTime(promise) {
  let timer;
  const late = new Promise((_, reject) => (timer = setTimeout(reject, 4_000, new Error('Redis is away'))));
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}

async function answer(request) {
  if (request.method === 'POST') {
    const { parcel } = await json(request);
    // The queue knows a job by its id, so it takes a repeated order once.
    await inTime(queue.add('send', { parcel }, { ...options, jobId: `parcel-${parcel}` }));
    return true;
  }
  const keys = await redis.keys('sent:*');
  return Promise.all(keys.map(async (key) => [key.slice(5), await redis.scard(key)]));
}

drainOnSigterm(serveJson(answer), () => Promise.allSettled([worker.close(), queue.close()]));
