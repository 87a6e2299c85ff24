/**
 * `lostUpdates()` in real worlds: what Redis and files tell is enough, and hearing it changes nothing.
 * `postgres.test.ts` does the same for rows.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { placesOf } from '../../../../../reports/result/places.ts';
import { calls, lostUpdates, redis, scenario, services } from '../../../../backends/index.ts';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';

// The folder is inside the package, so that programs can import npm packages.
let from = '';
beforeAll(() => {
  const folder = join(import.meta.dirname, '../../../../../node_modules/.cache');
  mkdirSync(folder, { recursive: true });
  from = mkdtempSync(join(folder, 'lost-updates-'));
  writeFileSync(
    join(from, 'counters.ts'),
    `import { readFile, rename, writeFile } from 'node:fs/promises';
     import { createServer } from 'node:http';
     import { Redis } from 'ioredis';
     const redis = new Redis('redis://redis');
     let queue = Promise.resolve();
     let files = 0;
     /** Two equal values would undo nothing. */
     const more = (n) => Number(n) + 1 + Math.floor(Math.random() * 1e6);
     async function inFile() {
       const { n } = JSON.parse(await readFile('/data/n/n.json', 'utf8').catch(() => '{"n":0}'));
       const own = '/data/n/' + ++files;
       await writeFile(own, JSON.stringify({ n: more(n) }));
       await rename(own, '/data/n/n.json');
     }
     const ways = {
       key: async () => redis.set('key', more(await redis.get('key'))),
       field: async () => redis.hset('hash', { n: more(await redis.hget('hash', 'n')) }),
       transaction: async () => {
         const n = await redis.get('unwatched');
         await redis.multi().set('unwatched', more(n)).expire('unwatched', 100).exec();
       },
       file: inFile,
       watched: async () => {
         const own = new Redis('redis://redis');
         do await own.watch('watched');
         while (!(await own.multi().set('watched', more(await own.get('watched'))).exec()));
         own.disconnect();
       },
       script: async () => {
         const n = await redis.get('script');
         await redis.eval("if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('incr', KEYS[1]) end", 1, 'script', n ?? '');
       },
       atomic: async () => {
         await redis.get('atomic');
         await redis.incr('atomic');
         const own = 'field' + ++files;
         await redis.hget('fields', own);
         await redis.hset('fields', own, 'mine');
       },
       queued: () => (queue = queue.then(inFile)),
     };
     createServer(async (request, response) => {
       for (const way of process.env.WAYS.split(' ')) await ways[way]();
       response.end();
     }).listen(80);`,
  );
  writeFileSync(
    join(from, 'client.ts'),
    `export const ask = async () => void (await (await fetch('http://service/')).text());`,
  );
});
afterAll(() => rmSync(from, { recursive: true }));

function counters(WAYS: string, isWatched = true) {
  return scenario({
    name: 'counters',
    clients: 3,
    durationMs: 400,
    process: services(
      { redis: redis(), service: { run: './counters.ts', env: { WAYS } } },
      { client: './client.ts', from },
    ),
    workload: calls({ ask: {} }, { thinkMs: [1, 3] }),
    properties: isWatched ? [lostUpdates()] : [],
  });
}

async function run(WAYS: string, isWatched = true) {
  const world = counters(WAYS, isWatched);
  const { findings, hash, counts } = await inMacrotask(() => runSeed(world, 1, { withTimeline: false }));
  expect(counts.operationsOk).toBeGreaterThan(0);
  return {
    hash,
    found: findings.map(({ property, about, message }) => `${property}: ${about?.key ?? message}`),
  };
}

test('finds lost updates in Redis and in files', async () => {
  const found: string[] = [];
  for (const WAYS of ['key', 'field', 'transaction', 'file']) found.push(...(await run(WAYS)).found);
  expect(found).toEqual(
    ['key', 'hash.n', 'unwatched', '/data/n/n.json.n'].map((key) => `lost-updates: ${key}`),
  );
});

test('a lost update of a file is placed in the service, and not at its client', async () => {
  const { findings, timeline } = await inMacrotask(() => runSeed(counters('file'), 1));
  expect(placesOf({ finding: findings[0]!, timeline, servers: 2 })[0]).toMatch(/counters\.ts:13$/);
});

test('accuses no guarded update, and changes nothing in the run', async () => {
  const ways = 'watched script atomic queued';
  const watched = await run(ways);
  expect(watched.found).toEqual([]);
  expect(watched.hash).toBe((await run(ways, false)).hash);
});
