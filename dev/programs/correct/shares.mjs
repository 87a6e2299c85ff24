/**
 * Adds numbers to shares in PostgreSQL, Redis and a file. Each way is guarded by something else, and records
 * the key of the order in the same step, so that a repeated order counts once.
 */
import { randomUUID } from 'node:crypto';
import { mkdir, open, readFile, rename } from 'node:fs/promises';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { inTransaction, poolOf } from './pg-pool.mjs';
import { limits } from './redis-limits.mjs';
import { drainOnSigterm, serveJson } from './serve.mjs';

const redis = new Redis({ host: 'redis', ...limits });
redis.on('error', () => undefined);
const pool = poolOf('desk', 3);
const lock = process.env.MISTAKE ? '' : 'FOR UPDATE';
const FILE = '/data/desk/all.json';

/** Calls `attempt` again while others get in its way. */
async function untilDone(attempt) {
  for (let tries = 1; !(await attempt()); tries += 1) {
    if (tries === 8) throw new Error('the share is busy');
    await sleep(10 * 2 ** tries * (1 + Math.random()));
  }
}

/** Runs `work` in a transaction, unless the order is known. */
function once({ key, id, n }, work, begin) {
  const ifNew = async (client) => {
    const added = await client.query('INSERT INTO added VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
      key,
      id,
      n,
    ]);
    if (added.rowCount === 1) await work(client);
  };
  return inTransaction(pool, ifNew, begin);
}

async function shareOf(client, id, clause = '') {
  return (await client.query(`SELECT * FROM shares WHERE id = $1 ${clause}`, [id])).rows[0];
}

async function addInFile({ key, id, n }) {
  const text = await readFile(FILE, 'utf8').catch((error) =>
    error.code === 'ENOENT' ? '{}' : Promise.reject(error),
  );
  const { keys = [], ...sums } = JSON.parse(text);
  if (keys.includes(key)) return;
  await mkdir('/data/desk', { recursive: true });
  const file = await open(`${FILE}.new`, 'w');
  try {
    await file.writeFile(
      JSON.stringify({ ...sums, [id]: (sums[id] ?? 0) + n, keys: [...keys.slice(-99), key] }),
    );
    await file.sync();
  } finally {
    await file.close();
  }
  await rename(`${FILE}.new`, FILE);
}

let queue = Promise.resolve();

const ways = [
  // The row is locked.
  (order) =>
    once(order, async (client) => {
      const { id, n, version } = await shareOf(client, order.id, lock);
      await sleep(5);
      await client.query('UPDATE shares SET n = $2, version = $3 WHERE id = $1', [
        id,
        n + order.n,
        version + 1,
      ]);
    }),
  // The update is atomic.
  (order) =>
    once(order, async (client) => {
      const { id } = await shareOf(client, order.id);
      await client.query('UPDATE shares SET n = n + $2, version = version + 1, seen = now() WHERE id = $1', [
        id,
        order.n,
      ]);
    }),
  // This form compares a version.
  (order) =>
    once(order, (client) =>
      untilDone(async () => {
        const { id, n, version } = await shareOf(client, order.id);
        const done = await client.query(
          'UPDATE shares SET n = $2, version = version + 1 WHERE id = $1 AND version = $3',
          [id, n + order.n, version],
        );
        return done.rowCount === 1;
      }),
    ),
  // The database refuses one of two transactions.
  (order) => {
    const add = async (client) => {
      const { id, n, version } = await shareOf(client, order.id);
      await sleep(3);
      await client.query('UPDATE shares SET n = $2, version = $3, seen = $4 WHERE id = $1', [
        id,
        n + order.n,
        version + 1,
        new Date(),
      ]);
    };
    const begin = `BEGIN ISOLATION LEVEL ${order.n % 2 ? 'SERIALIZABLE' : 'REPEATABLE READ'}`;
    return untilDone(() =>
      once(order, add, begin).then(
        () => true,
        (error) => (error.code === '40001' ? false : Promise.reject(error)),
      ),
    );
  },
  // Redis refuses one of two transactions.
  async ({ key, id, n }) => {
    const own = new Redis({ host: 'redis', ...limits, retryStrategy: () => null });
    own.on('error', () => undefined);
    try {
      await untilDone(async () => {
        await own.watch(`watched:${id}`);
        const [value, isKnown] = await Promise.all([own.get(`watched:${id}`), own.sismember('orders', key)]);
        return (
          isKnown ||
          own
            .multi()
            .set(`watched:${id}`, Number(value) + n)
            .sadd('orders', key)
            .set('last', id)
            .exec()
        );
      });
    } finally {
      own.disconnect();
    }
  },
  // A script runs alone.
  async ({ key, id, n }) => {
    await redis.get(`script:${id}`);
    await redis.eval(
      `if redis.call('sadd', KEYS[2], ARGV[2]) == 0 then return end
       redis.call('set', KEYS[1], (tonumber(redis.call('get', KEYS[1])) or 0) + ARGV[1])`,
      2,
      `script:${id}`,
      'orders',
      n,
      key,
    );
  },
  // Requests wait for one another. Each replica has its own sums.
  (order) => {
    const done = queue.then(() => addInFile(order));
    queue = done.catch(() => undefined);
    return done;
  },
  // A lease in Redis. Only its holder can write.
  async ({ key, id, n }) => {
    const token = randomUUID();
    await untilDone(
      async () => ((await redis.set(`lock:${id}`, token, 'PX', 2_000, 'NX', 'GET')) ?? token) === token,
    );
    const cart = JSON.parse((await redis.get(`cart:${id}`)) ?? '{"sum":0}');
    const isHolder = await redis.eval(
      `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
       if redis.call('sadd', KEYS[3], ARGV[2]) == 1 then redis.call('set', KEYS[2], ARGV[3]) end
       return redis.call('del', KEYS[1])`,
      3,
      `lock:${id}`,
      `cart:${id}`,
      'orders',
      token,
      key,
      JSON.stringify({ sum: cart.sum + n, at: new Date() }),
    );
    if (!isHolder) throw new Error('the lease has ended');
  },
];

async function answer(request) {
  if (request.method === 'POST') {
    const order = await json(request);
    await ways[order.way](order);
    return true;
  }
  const { rows } = await pool.query(
    'SELECT id, n, (SELECT coalesce(sum(n), 0)::int FROM added WHERE added.id = shares.id) AS added FROM shares',
  );
  return rows;
}

drainOnSigterm(serveJson(answer), () => pool.end());
