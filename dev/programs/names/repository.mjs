/** Each function takes the transaction of its caller. Without one, it asks the pool. */
import { pool } from './database.mjs';

export async function findTariff(db = pool) {
  const { rows } = await db.query('SELECT cents FROM tariffs');
  return rows[0].cents;
}

export async function saveFee(id, cents, db = pool) {
  await db.query('INSERT INTO fees VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, cents]);
}
