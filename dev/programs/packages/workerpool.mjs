import { fileURLToPath } from 'node:url';
import workerpool from 'workerpool';

const script = fileURLToPath(new URL('children/pool-worker.mjs', import.meta.url));
const pool = workerpool.pool(script, { workerType: 'process', maxWorkers: 2 });

console.log(await pool.exec('square', [7], { on: (event) => console.log(event) }));
console.log(await Promise.all([1, 2, 3, 4].map((n) => pool.exec('square', [n]))));
const pids = await Promise.all([pool.exec('pid'), pool.exec('pid')]);
console.log(new Set([...pids, process.pid]).size, pool.stats());

console.log(await pool.exec('fail').catch(({ name, message }) => `${name}: ${message}`));
console.log(await pool.exec('crash').catch(({ message }) => message.match(/exitCode: `\d+`/)[0]));
const hanging = pool.exec('hang').timeout(50);
console.log(await hanging.catch(({ name }) => name));
console.log(await pool.exec('square', [9]));
await pool.terminate();
console.log(pool.stats().totalWorkers);

const plain = workerpool.pool({ workerType: 'process' });
console.log(await plain.exec((a, b) => a + b, [3, 4]));
await plain.terminate();
