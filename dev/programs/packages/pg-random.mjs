// What PostgreSQL draws itself. The values travel to this program, so the run's hash covers them.
import pg from 'pg';

const client = new pg.Client({ host: 'db', user: 'postgres' });
await client.connect();
const ask = async (text) => (await client.query(text)).rows;

await client.query('CREATE TABLE orders (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), number int)');
await client.query('INSERT INTO orders (number) SELECT generate_series(1, 100)');
const ids = (await ask('SELECT id FROM orders')).map(({ id }) => id);
console.log(
  new Set(ids).size,
  ids.every((id) => id[14] === '4'),
);
const [ordered] = await ask('SELECT uuidv7() AS id, now() AS now');
console.log(ordered.id[14], Math.abs(parseInt(ordered.id.replace('-', '').slice(0, 12), 16) - ordered.now));
const [drawn] =
  await ask(`SELECT random() AS one, random_normal() AS normal, array_shuffle(ARRAY[1, 2, 3]) AS mixed,
  (SELECT count(*)::int FROM orders TABLESAMPLE bernoulli (50)) AS some, md5(random()::text) AS sum`);
console.log(drawn.one >= 0 && drawn.one < 1, drawn.mixed.sort(), drawn.some > 20 && drawn.some < 80);
const [about] = await ask(`SELECT pg_backend_pid() AS pid, pg_current_xact_id()::text AS transaction,
  'orders'::regclass::oid AS oid, (pg_stat_file('PG_VERSION')).modification AS changed`);
console.log(Object.keys(about).length);
await client.end();
