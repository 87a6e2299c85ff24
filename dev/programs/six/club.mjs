import { EventEmitter } from 'node:events';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import express from 'express';
import { Redis } from 'ioredis';
import pg from 'pg';

// Mistake: the pool has no listener for 'error', so the first reset of an idle connection is a crash.
const pool = new pg.Pool({
  host: 'db',
  user: 'postgres',
  connectionTimeoutMillis: 3_000,
  query_timeout: 5_000,
});
const redis = new Redis('redis://redis', {
  connectTimeout: 2_000,
  commandTimeout: 3_000,
  socketTimeout: 3_000,
});
redis.on('error', () => {});
const news = new EventEmitter().setMaxListeners(0);
const club = express();

club.post('/points/:member', async (request, response) => {
  const key = `points:${request.params.member}`;
  const points = Number(await redis.get(key));
  // Mistake: a lost update.
  await redis.set(key, points + 1);
  response.end('counted');
});

club.post('/members/:name', async (request, response) => {
  const { name } = request.params;
  const { rowCount } = await pool.query('SELECT 1 FROM members WHERE name = $1', [name]);
  if (rowCount > 0) return response.status(409).end('taken');
  // Mistake: two requests may both find the name free.
  await pool.query('INSERT INTO members (name) VALUES ($1)', [name]);
  response.status(201).end('joined');
});

club.get('/forecast', async (request, response) => {
  // Mistake: no timeout.
  const forecast = await new Promise((resolve, reject) =>
    get('http://sky/today', resolve).on('error', reject),
  );
  response.end(await text(forecast));
});

club.get('/news', (request, response) => {
  // Mistake: the listener is never removed.
  news.on('story', (story) => response.write(story));
  response.end('none');
});

const server = club.listen(80);
// Mistake: the connection to Redis keeps the process alive.
process.on('SIGTERM', () => server.close());
