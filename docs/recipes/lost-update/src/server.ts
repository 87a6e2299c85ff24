// Adds loyalty points to the account of a member.
import express from 'express';
import pg from 'pg';

const db = new pg.Pool({ connectionString: process.env['DATABASE_URL'] });
db.on('error', (error) => console.warn(error.message));
const app = express();

app.post('/members/:id/points/:amount', async (request, response) => {
  const { id, amount } = request.params;
  const { rows } = await db.query('SELECT points FROM members WHERE id = $1', [id]);
  const points = rows[0].points + Number(amount);
  await db.query('UPDATE members SET points = $2 WHERE id = $1', [id, points]);
  response.json({ points });
});
app.listen(Number(process.env['PORT']));
