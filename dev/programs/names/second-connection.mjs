/**
 * Only the loser of a race asks the pool for a second connection, while it keeps its transaction. If the
 * winner is on another replica, losers can hold the whole pool.
 */
import { inTransaction, pool } from './database.mjs';
import { isMended, serve } from './serve.mjs';

const INSERT = 'INSERT INTO fees VALUES ($1, 500) ON CONFLICT DO NOTHING RETURNING cents';

serve({
  add: ({ id }) =>
    inTransaction(async (db) => {
      const known = await db.query('SELECT cents FROM fees WHERE id = $1', [id]);
      if (known.rowCount > 0) return known.rows;
      const inserted = await db.query(INSERT, [id]);
      if (inserted.rowCount > 0) return inserted.rows;
      return (await (isMended ? db : pool).query('SELECT * FROM fees WHERE id = $1', [id])).rows; // found
    }),
});
