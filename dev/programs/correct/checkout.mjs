/** A shop with a cart. Each request is atomic, and safe to repeat. */
import { inTransaction, poolOf } from './pg-pool.mjs';
import { drainOnSigterm, serveJson } from './serve.mjs';

const pool = poolOf('shop', 5);

const routes = {
  customers: (id) => pool.query('INSERT INTO customers VALUES ($1) ON CONFLICT DO NOTHING', [id]),
  carts: (id, article) =>
    pool.query('INSERT INTO cart_lines VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, article]),
  orders: (id) =>
    inTransaction(pool, async (client) => {
      const { rowCount } = await client.query('DELETE FROM cart_lines WHERE customer = $1', [id]);
      return client.query('INSERT INTO orders VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, rowCount]);
    }),
  receipts: (id) => pool.query('SELECT lines FROM orders WHERE customer = $1', [id]),
};

const server = serveJson(async ({ url }) => {
  const [, route, ...values] = url.split('/');
  return (await routes[route](...values)).rows;
});
drainOnSigterm(server, () => pool.end());
