import { connectToPostgres, inTransaction, isMended, serve, sleep } from './serve.mjs';

const pool = connectToPostgres();
const setFee = (db, id) => db.query('INSERT INTO fees VALUES ($1, 500) ON CONFLICT DO NOTHING', [id]);

async function setTax(db, id) {
  await sleep(50);
  const { rows } = await db.query('SELECT cents FROM fees WHERE id = $1', [id]);
  await db.query('INSERT INTO taxes VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, (rows[0]?.cents ?? 0) / 5]);
}

serve({
  async add({ id }) {
    if (isMended) await inTransaction(pool, (db) => setFee(db, id).then(() => setTax(db, id)));
    else await Promise.all([setFee(pool, id), setTax(pool, id)]);
  },
  look: async ({ id }) => (await pool.query('SELECT cents FROM taxes WHERE id = $1', [id])).rows,
});
