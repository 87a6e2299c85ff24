import express from 'express';
import pg from 'pg';

const db = new pg.Pool({ connectionString: process.env.DATABASE_URL, query_timeout: 5_000 });
db.on('error', (error) => console.warn(error.message));
const app = express().use(express.json());

app.post('/members', async (req, res) => {
  const { email } = req.body ?? {};
  if (typeof email !== 'string') return res.sendStatus(400);
  const same = await db.query('SELECT id FROM members WHERE email = $1', [email]);
  if (same.rowCount > 0) return res.sendStatus(409);
  await db.query('INSERT INTO members (email) VALUES ($1)', [email]);
  res.sendStatus(201);
});

app.get('/members', async (req, res) => {
  const { rows } = await db.query('SELECT id, email FROM members ORDER BY id');
  res.json(rows);
});

await db.query('SELECT 1');
const server = app.listen(Number(process.env.PORT ?? 3000));
process.on('SIGTERM', () => {
  server.close(() => db.end());
  setInterval(() => server.closeIdleConnections(), 200).unref();
});
