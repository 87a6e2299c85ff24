import { Queue, Worker } from 'bullmq';
import { connectToPostgres, inTransaction, isMended, serve } from './serve.mjs';

const pool = connectToPostgres();
const connection = { host: 'redis' };
const queue = new Queue('copies', { connection, defaultJobOptions: { removeOnComplete: true } });

async function copy(db, id) {
  if (isMended) await db.query('SELECT pg_advisory_xact_lock(1)');
  const { rows } = await db.query('SELECT cents FROM accounts WHERE id = $1', [id]);
  await fetch(`http://peer/copies/${id}`, { method: 'PUT', body: JSON.stringify(rows[0]) });
  await db.query('INSERT INTO fees VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET cents = $2', [
    id,
    rows[0].cents,
  ]);
}
const work = ({ data }) => inTransaction(pool, (db) => copy(db, data.id));
new Worker('copies', work, { connection }).on('error', () => {});

serve({
  async change({ id }) {
    await pool.query('UPDATE accounts SET cents = cents + 7 WHERE id = $1', [id]);
    await queue.add('copy', { id });
  },
  look: async () => (await pool.query('SELECT * FROM fees')).rows,
});
