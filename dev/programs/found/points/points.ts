/** Bonus points of members: POST /members/1/points { "points": 10 } */
import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({ host: 'db', user: 'points', max: 5 });
pool.on('error', () => {});
const app = express();
app.use(express.json());

app.post('/members/:id/points', async (request, response) => {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const { rows } = await client.query('SELECT points FROM members WHERE id = $1', [request.params.id]);
    const total = rows[0].points + request.body.points;
    await client.query('INSERT INTO bookings (member, points) VALUES ($1, $2)', [
      request.params.id,
      request.body.points,
    ]);
    await client.query('UPDATE members SET points = $2 WHERE id = $1', [request.params.id, total]);
    await client.query('COMMIT');
    response.json({ total });
  } catch (error) {
    await client.query('ROLLBACK').catch(() => {});
    response.status(500).end(String(error));
  } finally {
    client.release();
  }
});

app.get('/members', async (_request, response) => {
  const { rows } = await pool.query(
    'SELECT id, points, (SELECT coalesce(sum(points), 0)::int FROM bookings WHERE member = members.id) AS booked FROM members ORDER BY id',
  );
  response.json(rows);
});
app.listen(80);
