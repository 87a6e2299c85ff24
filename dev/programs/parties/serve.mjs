import { createServer } from 'node:http';
import { Redis } from 'ioredis';
import pg from 'pg';

export const isMended = process.env.MENDED === 'yes';
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export const connectToRedis = () => new Redis('redis://redis').on('error', () => {});

export function connectToPostgres() {
  const pool = new pg.Pool({ host: 'db', user: 'app' }).on('error', () => {});
  return pool.on('connect', (client) => client.on('error', () => {}));
}

export async function inTransaction(pool, work) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(client);
    await client.query('COMMIT');
    return result;
  } catch (error) {
    await client.query('ROLLBACK').catch(() => {});
    throw error;
  } finally {
    client.release();
  }
}

/** A request for `/NAME/ID` calls `routes[NAME]`, which returns a status or a body. */
export function serve(routes) {
  createServer(async (request, response) => {
    const [, name, id] = request.url.split('/');
    const text = (await request.toArray()).join('');
    const given = { ...JSON.parse(text || '{}'), id, user: request.headers.authorization };
    const result = process.env.MENDED === 'broken' ? 404 : await routes[name](given).catch(() => 500);
    if (typeof result === 'number') response.writeHead(result).end();
    else response.end(JSON.stringify(result ?? {}));
  }).listen(80);
}
export const post = (path, body) =>
  fetch(`http://peer/${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
