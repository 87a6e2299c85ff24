/** Three routes only add to the table of events. But one decides by it. */
import { connectToPostgres, inTransaction, isMended, serve } from './serve.mjs';

const pool = connectToPostgres();

const logged = (table) => (request) =>
  inTransaction(pool, async (db) => {
    await db.query(`INSERT INTO ${table} VALUES ($1, 1) ON CONFLICT DO NOTHING`, [request.id]);
    await db.query("INSERT INTO events VALUES ('added', $1)", [request.id]);
  });

const reward = ({ id }) =>
  inTransaction(pool, async (db) => {
    if (isMended) await db.query('SELECT pg_advisory_xact_lock(1)');
    const { rowCount } = await db.query("SELECT 1 FROM events WHERE kind = 'reward' AND about = $1", [id]);
    if (rowCount === 0) await db.query("INSERT INTO events VALUES ('reward', $1)", [id]);
  });

serve({ add: logged('fees'), change: logged('taxes'), open: logged('accounts'), reward });
