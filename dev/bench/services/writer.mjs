// Fills a store, and then changes ten of its rows each second: six updates, two deletes and two inserts.
import { setTimeout as sleep } from 'node:timers/promises';

const BATCH = 1_000;
const rows = Number(process.env.ROWS);
const name = (id) => `the name of customer ${id}`;

const stores = {
  async postgres() {
    const { default: pg } = await import('pg');
    const client = new pg.Client({ host: 'store', user: 'postgres' });
    await client.connect();
    await client.query('CREATE TABLE customers (id int PRIMARY KEY, name text)');
    return {
      insert: (ids) =>
        client.query('INSERT INTO customers SELECT * FROM unnest($1::int[], $2::text[])', [
          ids,
          ids.map(name),
        ]),
      update: (id) => client.query(`UPDATE customers SET name = 'another' WHERE id = $1`, [id]),
      remove: (id) => client.query('DELETE FROM customers WHERE id = $1', [id]),
    };
  },
  async mongodb() {
    const { MongoClient } = await import('mongodb');
    const customers = new MongoClient('mongodb://store/shop').db().collection('customers');
    return {
      insert: (ids) => customers.insertMany(ids.map((_id) => ({ _id, name: name(_id) }))),
      update: (_id) => customers.updateOne({ _id }, { $set: { name: 'another' } }),
      remove: (_id) => customers.deleteOne({ _id }),
    };
  },
  async redis() {
    const { default: Redis } = await import('ioredis');
    const client = new Redis({ host: 'store' });
    return {
      insert: (ids) => client.mset(ids.flatMap((id) => [id, name(id)])),
      update: (id) => client.set(id, 'another'),
      remove: (id) => client.del(id),
    };
  },
};

const { insert, update, remove } = await stores[process.env.STORE]();
for (let first = 0; first < rows; first += BATCH)
  await insert(Array.from({ length: Math.min(BATCH, rows - first) }, (_, i) => first + i));
for (let round = 0; ; round += 1) {
  console.log('done');
  await sleep(1_000);
  const ids = Array.from({ length: 8 }, (_, i) => (round + Math.floor((i * rows) / 8)) % rows);
  for (const id of ids.slice(0, 6)) await update(id);
  for (const id of ids.slice(6)) await remove(id);
  await insert([rows, rows + 1]);
}
