/** Gift cards. Each begins with 100,000 cents. A payment and its refund are each booked once. */
import { Redis } from 'ioredis';
import { createServer } from 'node:http';

const redis = new Redis('redis://redis');
redis.on('error', (error) => console.warn('redis:', error.message));

const BOOK = `
  local booked = redis.call('HGET', KEYS[2], ARGV[1])
  if booked then return booked end
  redis.call('SETNX', KEYS[1], 100000)
  local before = tonumber(redis.call('GET', KEYS[1]))
  local after = redis.call('INCRBY', KEYS[1], ARGV[2])
  booked = cjson.encode({ before = before, after = after })
  redis.call('HSET', KEYS[2], ARGV[1], booked)
  return booked`;

async function book(card: string, id: string, cents: number): Promise<{ before: number; after: number }> {
  return JSON.parse((await redis.eval(BOOK, 2, `card:${card}`, `bookings:${card}`, id, cents)) as string);
}

async function refund(card: string, id: string) {
  const booked = await redis.hget(`bookings:${card}`, `pay:${id}`);
  if (booked === null) return null;
  const { before, after } = JSON.parse(booked);
  return book(card, `refund:${id}`, after - before);
}

async function route(_method: string, [card, action, id, cents]: string[]) {
  return action === 'pay' ? book(card, `pay:${id}`, -Number(cents)) : refund(card, id);
}

createServer((request, response) => {
  route(request.method!, request.url!.split('/').slice(1)).then(
    (body) => response.end(JSON.stringify(body)),
    () => response.writeHead(503).end(),
  );
}).listen(80);
