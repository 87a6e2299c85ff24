/** An order is placed, and then shipped or cancelled. Each step is made once, and atomically. */
import { Redis } from 'ioredis';
import { createServer } from 'node:http';

const redis = new Redis('redis://redis');
redis.on('error', (error) => console.warn('redis:', error.message));

// What a step does, by the state that the order is in: the new state, and the change of the stock.
const STEPS: Record<string, Record<string, [string, number]>> = {
  place: { none: ['placed', -1] },
  ship: { placed: ['shipped', 0] },
  cancel: { placed: ['cancelled', 1], shipped: ['cancelled', 1] },
};

const STEP = `
  local state = redis.call('HGET', KEYS[1], ARGV[1]) or 'none'
  local step = cjson.decode(ARGV[2])[state]
  if not step then return state end
  redis.call('SETNX', KEYS[2], 100)
  redis.call('INCRBY', KEYS[2], step[2])
  redis.call('HSET', KEYS[1], ARGV[1], step[1])
  if step[1] == 'shipped' then redis.call('SADD', KEYS[3], ARGV[1]) end
  return step[1]`;

async function report() {
  const replies = await redis.multi().hgetall('orders').get('stock').smembers('parcels').exec();
  const [orders, stock, parcels] = replies!.map(([, reply]) => reply);
  return { orders, stock: Number(stock ?? 100), parcels };
}

async function route(method: string, [id, step]: string[]) {
  if (method === 'GET') return report();
  return { state: await redis.eval(STEP, 3, 'orders', 'stock', 'parcels', id, JSON.stringify(STEPS[step])) };
}

createServer((request, response) => {
  route(request.method!, request.url!.split('/').slice(1)).then(
    (body) => response.end(JSON.stringify(body)),
    () => response.writeHead(503).end(),
  );
}).listen(80);
