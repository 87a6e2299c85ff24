// With MENDED=1, each request holds a lock of its feature, in one transaction.
import express from 'express';
import { Redis } from 'ioredis';
import pg from 'pg';
import { features } from './routes.mjs';

const { DB = 'postgres://app@db/postgres', CACHE = 'redis://cache', MENDED } = process.env;
const pool = new pg.Pool({ connectionString: DB, query_timeout: 5_000, connectionTimeoutMillis: 5_000 }).on(
  'error',
  () => {},
);
const cache = new Redis(CACHE, { commandTimeout: 5_000, socketTimeout: 5_000 }).on('error', () => {});
const on = (db) => ({ cache, q: async (text, ...values) => (await db.query(text, values)).rows });

async function locked(feature, work) {
  const db = await pool.connect();
  const ignore = () => {};
  db.on('error', ignore);
  try {
    await db.query('BEGIN');
    await db.query('SELECT pg_advisory_xact_lock(hashtext($1))', [feature]);
    const status = await work(on(db));
    await db.query('COMMIT');
    db.off('error', ignore).release();
    return status;
  } catch (error) {
    db.release(true);
    throw error;
  }
}

const app = express().use(express.json());
for (const [feature, routes] of Object.entries(features))
  for (const [name, route] of Object.entries(routes))
    app.post(`/${name}`, async ({ body }, response) => {
      const done = MENDED ? locked(feature, (stores) => route(stores, body)) : route(on(pool), body);
      response.sendStatus((await done.catch(() => 503)) ?? 200);
    });
const server = app.listen(process.env.PORT ?? 80, process.env.HOST);
process.on('SIGTERM', () => server.close(() => process.exit()));
