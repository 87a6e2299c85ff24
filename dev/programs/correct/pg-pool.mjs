/** Connections to PostgreSQL that survive a peer or a link that has vanished. */
import pg from 'pg';

export function poolOf(user, max) {
  const pool = new pg.Pool({
    host: 'db',
    user,
    max,
    connectionTimeoutMillis: 3_000,
    query_timeout: 5_000,
    // If we vanish, the server must free our locks and our connections by itself.
    statement_timeout: 4_000,
    idle_in_transaction_session_timeout: 5_000,
    options: '-c idle_session_timeout=15s',
  });
  // A client that is in use reports a lost connection by an event as well.
  pool.on('connect', (client) => client.on('error', () => undefined));
  return pool.on('error', () => undefined);
}

export async function inTransaction(pool, work, begin = 'BEGIN') {
  const client = await pool.connect();
  try {
    await client.query(begin);
    const result = await work(client);
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    // The transaction's state is unknown. The end of the connection rolls back.
    client.release(true);
    throw error;
  }
}
