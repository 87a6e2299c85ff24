import { Queue, Worker } from 'bullmq';
import { connectToPostgres, inTransaction, isMended, serve } from './serve.mjs';

const pool = connectToPostgres();
const connection = { host: 'redis' };
const defaultJobOptions = { removeOnComplete: true, attempts: 5, backoff: 2_000 };
const queue = new Queue('charges', { connection, defaultJobOptions });

const chargeLater = (id) => queue.add('charge', { id });

async function charge({ data }) {
  const { rowCount } = await pool.query('SELECT 1 FROM fees WHERE id = $1', [data.id]);
  if (rowCount === 0 && isMended) throw new Error('it is not committed yet');
  if (rowCount > 0) await pool.query('UPDATE fees SET cents = 0 WHERE id = $1', [data.id]);
}
new Worker('charges', charge, { connection }).on('error', () => {});

serve({
  add: ({ id }) =>
    inTransaction(pool, async (db) => {
      await db.query('INSERT INTO fees VALUES ($1, 500) ON CONFLICT DO NOTHING', [id]);
      await chargeLater(id);
    }),
});
