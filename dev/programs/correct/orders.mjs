/** Takes orders with idempotency keys, behind a balancer. An outbox has each one charged, once. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import Fastify from 'fastify';
import { inTransaction, poolOf } from './pg-pool.mjs';

const pool = poolOf('shop', 4);
const stopping = new AbortController();
// Fastify keeps idle connections for 72 s, which is longer than the balancer does.
const shop = Fastify({ requestTimeout: 10_000 });

shop.get('/health', async () => 'ok');

shop.post('/orders', ({ headers: { 'idempotency-key': key }, body: { cents } }) =>
  inTransaction(pool, async (client) => {
    const made = await client.query(
      'INSERT INTO orders (key, cents) VALUES ($1, $2) ON CONFLICT (key) DO NOTHING RETURNING id',
      [key, cents],
    );
    const [order] = made.rows;
    if (order === undefined)
      return (await client.query('SELECT id FROM orders WHERE key = $1', [key])).rows[0];
    await client.query('INSERT INTO outbox (order_id) VALUES ($1)', [order.id]);
    return order;
  }),
);

/** Takes the orders that are due. If they are not charged within 5 s, they are due again. */
async function claim() {
  const { rows } = await pool.query(
    `UPDATE outbox SET due = now() + interval '5 s' FROM orders
     WHERE orders.id = order_id
       AND order_id IN (SELECT order_id FROM outbox WHERE due <= now() ORDER BY due LIMIT 20 FOR UPDATE SKIP LOCKED)
     RETURNING id, key, cents`,
  );
  return rows;
}

async function charge({ id, key, cents }) {
  const answer = await fetch('http://payments/charges', {
    method: 'POST',
    headers: { 'idempotency-key': process.env.MISTAKE ? randomUUID() : key },
    body: JSON.stringify({ order: key, cents }),
    signal: AbortSignal.timeout(3_000),
  });
  const body = await answer.json();
  if (!answer.ok) throw new Error(`the provider answered ${answer.status}`);
  await pool.query(
    'WITH done AS (DELETE FROM outbox WHERE order_id = $1) UPDATE orders SET charge = $2 WHERE id = $1',
    [id, body.id],
  );
}

async function relay({ signal }) {
  while (!signal.aborted) {
    const orders = await claim().catch(() => []);
    await Promise.allSettled(orders.map(charge));
    await sleep(1_000, null, { signal }).catch(() => undefined);
  }
}

const relaying = relay(stopping);
process.once('SIGTERM', async () => {
  setTimeout(() => process.exit(1), 20_000);
  // The balancer keeps the connections whose requests end during the shutdown.
  setInterval(() => shop.server.closeIdleConnections(), 200);
  stopping.abort();
  await Promise.all([shop.close(), relaying]);
  await pool.end();
  process.exit(0);
});
await shop.listen({ host: '0.0.0.0', port: 80 });
