// Removes an admin from a team, unless it is the last one.
import express from 'express';
import pg from 'pg';

const db = new pg.Pool({ host: 'db', user: 'app' });
const app = express();

app.delete('/admins/:name', async ({ params }, response) => {
  const { rows } = await db.query('SELECT 1 FROM admins WHERE name <> $1', [params.name]);
  if (rows.length === 0) return response.sendStatus(409);
  await db.query('DELETE FROM admins WHERE name = $1', [params.name]);
  response.sendStatus(204);
});
app.listen(80);
