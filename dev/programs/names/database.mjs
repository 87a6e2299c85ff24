import pg from 'pg';

export const pool = new pg.Pool({ host: 'db', user: 'app', max: 4 }).on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

export async function inTransaction(work) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(client);
    await client.query('COMMIT');
    return result;
  } catch (error) {
    await client.query('ROLLBACK').catch(() => {});
    throw error;
  } finally {
    client.release();
  }
}
