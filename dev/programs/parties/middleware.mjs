/** Each request writes to the table of accounts, even one that only reads. */
import { connectToPostgres, isMended, serve } from './serve.mjs';

const pool = connectToPostgres();

const counted = (route) => async (request) => {
  await pool.query('UPDATE accounts SET visits = visits + 1 WHERE id = $1', [request.user]);
  return route(request);
};

async function add({ user }) {
  await pool.query('UPDATE accounts SET cents = cents + 7 WHERE id = $1', [user]);
}

async function round({ user }) {
  const { rows } = await pool.query('SELECT cents FROM accounts WHERE id = $1', [user]);
  const rounded = isMended ? 'cents - cents % 5' : rows[0].cents - (rows[0].cents % 5);
  await pool.query(`UPDATE accounts SET cents = ${rounded} WHERE id = $1`, [user]);
}

serve({ add: counted(add), change: counted(round), look: counted(() => 200) });
