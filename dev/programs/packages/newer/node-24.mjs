// Node 24.24
import { argon2, randomUUIDv7 } from 'node:crypto';
import { intoHash } from './into-hash.js';
import { setTimeout as sleep } from 'node:timers/promises';
import { debounce, getCallSites, promisify, throttle } from 'node:util';
import { zstdCompress, zstdDecompress } from 'node:zlib';

const calls = [];
const debounced = debounce((word) => calls.push(word), 100);
for (const word of ['first', 'second']) debounced(word);
const throttled = throttle((word) => calls.push(word), 1, 300);
for (const word of ['at once', 'later']) throttled(word);
await sleep(600);
console.log(calls, getCallSites()[0].scriptName.endsWith('node-24.mjs'));

const id = randomUUIDv7();
console.log(Math.abs(parseInt(id.replace('-', '').slice(0, 12), 16) - Date.now()) < 1_000);
console.log(String(await promisify(zstdDecompress)(await promisify(zstdCompress)('text'))));
const cheap = { message: 'secret', nonce: 'some salt', parallelism: 1, tagLength: 8, memory: 8, passes: 1 };
console.log((await promisify(argon2)('argon2id', cheap)).toString('hex'));

intoHash(id);
