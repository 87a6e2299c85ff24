import { fileURLToPath } from 'node:url';
import workerpool from 'workerpool';

const options = { workerType: 'thread', maxWorkers: 2 };
const pool = workerpool.pool(
  fileURLToPath(new URL('./threads/workerpool-tasks.mjs', import.meta.url)),
  options,
);

console.log(await Promise.all([10, 15, 20].map((n) => pool.exec('fibonacci', [n]))));
console.log(await pool.exec('count', [2], { on: (event) => console.log(event) }));
await pool.exec('fail').catch(({ name, message, code }) => console.log(name, message, code));
await pool
  .exec('never')
  .timeout(50)
  .catch(({ name }) => console.log(name));
console.log(await (await pool.proxy()).fibonacci(7));
await pool.terminate();
console.log(pool.stats().totalWorkers);

// Without a file, functions are sent as text.
const plain = workerpool.pool(options);
console.log(await plain.exec((a, b) => a * b, [6, 7]));
await plain.terminate();
