/** Computes a forecast for each town, and caches it for an hour. */
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cacheable } from 'cacheable';

const computed: string[] = [];

async function compute(town: string): Promise<string> {
  computed.push(town);
  await sleep(80);
  return `rain in town ${town}`;
}
const forecast = new Cacheable().wrap(compute, { ttl: '1h' });

createServer(async (request, response) => {
  response.end(
    request.url === '/computed' ? JSON.stringify(computed) : await forecast(request.url!.slice(1)),
  );
}).listen(80);
