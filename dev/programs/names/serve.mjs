import { createServer } from 'node:http';
import { Redis } from 'ioredis';

export const isMended = process.env.MENDED === 'yes';
export const connectToRedis = () => new Redis('redis://redis').on('error', () => {});

/** A request for `/NAME/ID` calls `routes[NAME]`, which returns a status or a body. */
export function serve(routes) {
  createServer(async (request, response) => {
    const [, name, id] = request.url.split('/');
    const text = (await request.toArray()).join('');
    const given = { ...JSON.parse(text || '{}'), id, user: request.headers['x-auth'] };
    const result = await routes[name](given).catch(() => 500);
    if (typeof result === 'number') response.writeHead(result).end();
    else response.end(JSON.stringify(result ?? {}));
  }).listen(80);
}
