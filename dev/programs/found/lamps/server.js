import { createServer } from 'node:http';
import pg from 'pg';

const pool = new pg.Pool({ host: 'db', user: 'app' });
// Correct: each client has a row of its own, and locks it, too.
createServer(async (request, response) => {
  const id = Number(request.url.slice(1));
  const db = await pool.connect();
  await db.query('BEGIN');
  const { rows } = await db.query('SELECT * FROM (SELECT * FROM lamps WHERE id = $1) AS mine FOR UPDATE', [
    id,
  ]);
  await db.query('UPDATE lamps SET level = $1 WHERE id = $2', [rows[0].level + 1, id]);
  await db.query('COMMIT');
  db.release();
  response.end();
}).listen(80);
// The only mistake. It has nothing to do with requests or data.
setTimeout(async () => globalThis.report.send(), 500);
