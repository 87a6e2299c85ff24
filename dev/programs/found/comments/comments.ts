/** Comments of a thread, oldest first, two to a page. Comments are only ever added, each once. */
import { Redis } from 'ioredis';
import { createServer } from 'node:http';

const redis = new Redis('redis://redis');
redis.on('error', (error) => console.warn('redis:', error.message));

const PAGE_SIZE = 2;

const ADD = `
  if redis.call('SADD', KEYS[2], ARGV[1]) == 1 then redis.call('RPUSH', KEYS[1], ARGV[1]) end
  return 1`;

async function page(thread: string, from: number) {
  const ids = await redis.lrange(`thread:${thread}`, from, from + PAGE_SIZE);
  return { ids, next: ids.length < PAGE_SIZE ? null : from + PAGE_SIZE };
}

async function route(method: string, [thread, value]: string[]) {
  if (method === 'GET') return page(thread, Number(value));
  await redis.eval(ADD, 2, `thread:${thread}`, `known:${thread}`, value);
  return { id: value };
}

createServer((request, response) => {
  route(request.method!, request.url!.split('/').slice(1)).then(
    (body) => response.end(JSON.stringify(body)),
    () => response.writeHead(503).end(),
  );
}).listen(80);
