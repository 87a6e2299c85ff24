import { connectToPostgres, inTransaction, isMended, serve } from './serve.mjs';

const pool = connectToPostgres();
await inTransaction(pool, async (db) => {
  if (isMended) await db.query('SELECT pg_advisory_xact_lock(1)');
  const { rowCount } = await db.query("SELECT 1 FROM migrations WHERE name = 'cents'");
  if (rowCount > 0) return;
  await db.query('UPDATE accounts SET cents = cents * 10');
  await db.query("INSERT INTO migrations VALUES ('cents')");
});

serve({ look: async () => (await pool.query('SELECT * FROM accounts')).rows });
