// Runs the steps of a transaction on lists in PostgreSQL.
import pg from 'pg';

type Step = [name: 'r' | 'append', key: string, value: unknown];

const append = `INSERT INTO lists VALUES ($1, ARRAY[$2])
  ON CONFLICT (key) DO UPDATE SET items = lists.items || EXCLUDED.items`;

export async function txn({ ops }: { ops: Step[] }) {
  const db = new pg.Client({ host: 'db', user: 'app' });
  // A broken connection also rejects the query that waits for it.
  db.on('error', () => {});
  await db.connect();
  try {
    await db.query('BEGIN ISOLATION LEVEL REPEATABLE READ');
    const done: Step[] = [];
    for (const [name, key, value] of ops) {
      if (name === 'append') await db.query(append, [key, value]);
      const read = name === 'r' ? await db.query('SELECT items FROM lists WHERE key = $1', [key]) : null;
      done.push([name, key, read ? (read.rows[0]?.items ?? []) : value]);
    }
    await db.query('COMMIT');
    return done;
  } catch (error) {
    // A conflict or a deadlock has rolled back. After any other error, the outcome is unknown.
    const isRolledBack = error instanceof pg.DatabaseError && ['40001', '40P01'].includes(error.code ?? '');
    throw isRolledBack ? Object.assign(error, { outcome: 'fail' }) : error;
  } finally {
    await db.end();
  }
}
