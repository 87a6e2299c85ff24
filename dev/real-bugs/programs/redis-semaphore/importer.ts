/** Imports one file at a time, row by row. It stops when it learns that its lock is lost. */
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { Mutex } from 'redis-semaphore';

const redis = new Redis('redis://redis');

createServer(async (request, response) => {
  const [, file, rows] = request.url!.split('/');
  const mutex = new Mutex(redis, 'import', {
    lockTimeout: 1_000,
    retryInterval: 100,
    onLockLost: console.error,
  });
  await redis.rpush('log', `${file} waits`);
  if (!(await mutex.tryAcquire())) return void response.writeHead(409).end();
  for (let row = 0; row < Number(rows) && mutex.isAcquired; row += 1) {
    await redis.rpush('log', file);
    await sleep(100);
  }
  await mutex.release();
  response.end();
}).listen(80);
