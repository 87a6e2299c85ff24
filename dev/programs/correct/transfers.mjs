/** Moves money between accounts: once for each transfer, whichever replica is asked, and however often. */
import { json } from 'node:stream/consumers';
import { inTransaction, poolOf } from './pg-pool.mjs';
import { drainOnSigterm, serveJson } from './serve.mjs';

const pool = poolOf('bank', 4);
const lock = process.env.MISTAKE ? '' : 'FOR UPDATE';

async function transfer(client, { id, from, to, amount }) {
  // In one order, so that no two transfers wait for each other.
  const { rows } = await client.query(
    `SELECT id, balance FROM accounts WHERE id IN ($1, $2) ORDER BY id ${lock}`,
    [from, to],
  );
  const known = await client.query('SELECT FROM transfers WHERE id = $1', [id]);
  if (known.rowCount > 0) return true;
  if (rows.find((one) => one.id === from).balance < amount) return false;
  const paid = await client.query(
    'UPDATE accounts SET balance = balance - $2 WHERE id = $1 RETURNING balance',
    [from, amount],
  );
  await client.query('UPDATE accounts SET balance = balance + $2 WHERE id = $1', [to, amount]);
  const { balance } = paid.rows[0];
  await client.query('INSERT INTO transfers VALUES ($1, $2, $3, $4, $5)', [id, from, to, amount, balance]);
  return true;
}

async function answer(request) {
  if (request.method === 'POST') {
    const order = await json(request);
    return inTransaction(pool, (client) => transfer(client, order));
  }
  // One statement, because a late transfer may be committed between two.
  const { rows } = await pool.query(
    `SELECT (SELECT json_agg(accounts) FROM accounts) AS accounts,
            (SELECT coalesce(json_agg(transfers), '[]') FROM transfers) AS transfers`,
  );
  return rows[0];
}

drainOnSigterm(serveJson(answer), () => pool.end());
