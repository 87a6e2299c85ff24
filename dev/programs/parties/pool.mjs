import { connectToPostgres, inTransaction, isMended, serve } from './serve.mjs';

const pool = connectToPostgres();
const forSettings = isMended ? connectToPostgres() : pool;

serve({
  add: ({ id }) =>
    inTransaction(pool, async (db) => {
      await forSettings.query('SELECT name FROM migrations');
      await db.query('INSERT INTO fees VALUES ($1, 500) ON CONFLICT DO NOTHING', [id]);
    }),
});
