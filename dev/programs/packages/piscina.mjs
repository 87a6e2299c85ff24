import Piscina from 'piscina';

const filename = new URL('./threads/piscina-tasks.mjs', import.meta.url).href;
const pool = new Piscina({ filename, workerData: { pool: 'sums' } });

console.log(await pool.run({ a: 4, b: 6 }));
console.log(await Promise.all([1, 2, 3, 4, 5].map((a) => pool.run({ a, b: a }))));
console.log(await pool.run(30, { name: 'slowly' }));
await pool.run(null, { name: 'fail' }).catch((error) => console.log(error.name, error.message));

const bytes = new Uint8Array([1, 2, 3]);
console.log(await pool.run(bytes, { name: 'double', transferList: [bytes.buffer] }), bytes.length);

const signal = AbortSignal.timeout(50);
await pool.run(60_000, { name: 'slowly', signal }).catch((error) => console.log(error.name));
console.log(await pool.run({ a: 1, b: 1 }));
// Idle threads do not keep the program running.
process.on('exit', (code) => console.log('exit', code));
