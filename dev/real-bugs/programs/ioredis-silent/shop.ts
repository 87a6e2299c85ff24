/** Counts orders in Redis. */
import { createServer } from 'node:http';
import { Redis } from 'ioredis';

const redis = new Redis({ host: 'redis', ...(process.env.MENDED ? { socketTimeout: 5_000 } : {}) }).on(
  'error',
  () => {},
);
createServer(async (_request, response) => {
  try {
    response.end(`${await redis.incr('orders')}`);
  } catch (error) {
    response.writeHead(503).end(String(error));
  }
}).listen(80);
