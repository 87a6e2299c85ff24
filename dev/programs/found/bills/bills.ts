/** Three flatmates share their bills. Each bill is booked once, in one step. */
import { Redis } from 'ioredis';
import { createServer } from 'node:http';

const redis = new Redis('redis://redis');
redis.on('error', (error) => console.warn('redis:', error.message));

const BOOK = `
  if redis.call('HSETNX', KEYS[1], ARGV[1], ARGV[2]) == 0 then return 0 end
  for i = 3, #ARGV do redis.call('HINCRBY', KEYS[2], 'room-' .. (i - 2), ARGV[i]) end
  return 1`;

function split(cents: number) {
  const share = Math.round(cents / 3);
  return [share, share, share];
}

async function route(_method: string, [flat, id, cents]: string[]) {
  const shares = split(Number(cents));
  await redis.eval(BOOK, 2, `bills:${flat}`, `owed:${flat}`, id, cents, ...shares);
  return { shares };
}

createServer((request, response) => {
  route(request.method!, request.url!.split('/').slice(1)).then(
    (body) => response.end(JSON.stringify(body)),
    () => response.writeHead(503).end(),
  );
}).listen(80);
