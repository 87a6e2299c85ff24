/** Races in values that look like noise. The mended routes keep real noise beside them. */
import { connectToPostgres, inTransaction, isMended, serve } from './serve.mjs';

const pool = connectToPostgres();
const lock = isMended ? 'FOR UPDATE' : '';

async function addTo(column) {
  const startMs = Date.now();
  await inTransaction(pool, async (db) => {
    const { rows } = await db.query(`SELECT ${column} AS value FROM sheets ${lock}`);
    await db.query(`UPDATE sheets SET ${column} = $1`, [rows[0].value + 250]);
    await db.query('INSERT INTO history (took) VALUES ($1)', [Date.now() - startMs]);
  });
}

async function bill(id) {
  return inTransaction(pool, async (db) => {
    if (isMended) await db.query('SELECT pg_advisory_xact_lock(1)');
    if ((await db.query('SELECT 1 FROM invoices WHERE order_id = $1', [id])).rowCount > 0) return 409;
    await db.query('INSERT INTO invoices (order_id) VALUES ($1)', [id]);
  });
}

serve({
  add: ({ id }) => (process.env.COLUMN === 'number' ? bill(id) : addTo(process.env.COLUMN)),
  look: async () => (await pool.query('SELECT * FROM history')).rows,
});
