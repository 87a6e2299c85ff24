import { connectToPostgres, inTransaction, isMended, serve } from './serve.mjs';

const pool = connectToPostgres();

function transfer(from, to) {
  return inTransaction(pool, async (db) => {
    await db.query('UPDATE accounts SET cents = cents - 1 WHERE id = $1', [from]);
    await db.query('UPDATE accounts SET cents = cents + 1 WHERE id = $1', [to]);
  });
}

serve({
  change: ({ user, to }) =>
    transfer(user, to).catch(() => (isMended ? transfer(user, to) : Number(process.env.STATUS))),
});
