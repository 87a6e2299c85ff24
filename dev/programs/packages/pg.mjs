import pg from 'pg';

const pool = new pg.Pool({ host: 'db', user: 'shop', password: 'secret', database: 'shop', max: 4 });
await pool.query('CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL CHECK (balance >= 0))');
await pool.query('INSERT INTO accounts SELECT id, 100 FROM generate_series(1, 3) AS id');

const add = {
  name: 'add',
  text: 'UPDATE accounts SET balance = balance + $2 WHERE id = $1 RETURNING balance',
};
console.log((await pool.query({ ...add, values: [1, 5] })).rows);
await pool
  .query({ ...add, values: [1, -500] })
  .catch(({ code, constraint }) => console.log(code, constraint));

// Two transactions at once: each sees what the other has committed, and waits for its locks.
const [first, second] = [await pool.connect(), await pool.connect()];
await first.query('BEGIN');
await second.query('BEGIN');
await first.query({ ...add, values: [2, 10] });
console.log('others see', (await second.query('SELECT balance FROM accounts WHERE id = 2')).rows[0]);
const waiting = second.query({ ...add, values: [2, 1] });
console.log(
  'locked rows',
  (await pool.query('SELECT id FROM accounts ORDER BY id FOR UPDATE SKIP LOCKED')).rows,
);
await first.query('COMMIT');
console.log('after the lock', (await waiting).rows);
await second.query('ROLLBACK');

// Each holds what the other wants.
await first.query('BEGIN');
await second.query('BEGIN');
await first.query({ ...add, values: [1, 1] });
await second.query({ ...add, values: [2, 1] });
const both = await Promise.allSettled([
  first
    .query({ ...add, values: [2, 1] })
    .catch((error) => first.query('ROLLBACK').then(() => Promise.reject(error))),
  second
    .query({ ...add, values: [1, 1] })
    .catch((error) => second.query('ROLLBACK').then(() => Promise.reject(error))),
]);
console.log(both.map(({ reason }) => reason?.code ?? 'done').sort());
await first.query('ROLLBACK');
await second.query('ROLLBACK');

first.on('notification', ({ channel, payload }) => console.log('heard', channel, payload));
await first.query('LISTEN news');
await second.query("NOTIFY news, 'hello'");
await first.query('SELECT 1');
first.release();
second.release();
await pool.end();
