/** Checklists. Each list has its own tasks, numbered from 1. Ticking one off is logged, once. */
import { createServer } from 'node:http';
import pg from 'pg';

const pool = new pg.Pool({
  host: 'db',
  user: 'tasks',
  max: 3,
  connectionTimeoutMillis: 1_000,
  query_timeout: 1_000,
});
pool.on('error', (error) => console.warn('db:', error.message));

// One statement, so both changes are made or neither.
const TICK = `
  WITH logged AS (INSERT INTO ticks VALUES ($1, $2) ON CONFLICT DO NOTHING)
  UPDATE tasks SET done = true WHERE number = $2`;

const DONE = `
  SELECT list, number, EXISTS (SELECT FROM ticks WHERE (list, number) = (tasks.list, tasks.number)) AS logged
  FROM tasks WHERE done ORDER BY list, number`;

async function route(method: string, [list, number]: string[]) {
  if (method === 'GET') return (await pool.query(DONE)).rows;
  await pool.query(TICK, [list, Number(number)]);
  return { done: true };
}

createServer((request, response) => {
  route(request.method!, request.url!.split('/').slice(1)).then(
    (body) => response.end(JSON.stringify(body)),
    () => response.writeHead(503).end(),
  );
}).listen(80);
