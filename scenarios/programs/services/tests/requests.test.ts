/**
 * Recorded runs follow requests from clients through all services, without any instrumentation in the
 * programs.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { hostName } from '../../../../properties/run/hosts.ts';
import { requestsOf } from '../../../../properties/programs/requests/requests.ts';
import { atEnd, calls, redis, scenario, services } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { recorderOf } from '../../../engine/run/what-led-to.ts';

// The folder is inside the package, so that programs can import npm packages.
let from = '';
beforeAll(() => {
  const folder = join(import.meta.dirname, '../../../../node_modules/.cache');
  mkdirSync(folder, { recursive: true });
  from = mkdtempSync(join(folder, 'requests-'));
  writeFileSync(
    join(from, 'front.ts'),
    `import express from 'express';
     const app = express();
     app.post('/sum/:n', async (request, response) => {
       const answers = await Promise.all([1, 2].map((part) => fetch('http://back/' + request.params.n + part)));
       response.end(String((await Promise.all(answers.map((one) => one.text()))).length));
     });
     app.listen(80);`,
  );
  writeFileSync(
    join(from, 'back.ts'),
    `import { EventEmitter } from 'node:events';
     import { createServer } from 'node:http';
     import { Redis } from 'ioredis';
     const redis = new Redis('redis://redis');
     setInterval(() => void redis.set('beat', 'on'), 700);
     createServer((request, response) => {
       // The context passes through a timer and a callback.
       setTimeout(() => {
         redis.incr('asked' + request.url, (_, count) => response.end(String(count)));
       }, 10);
     }).listen(80);
     // Monitoring may wrap methods when the server exists already.
     const { emit } = EventEmitter.prototype;
     EventEmitter.prototype.emit = function (name, ...args) {
       if (name === 'request') args[1].setHeader('x-seen', 'yes');
       return Reflect.apply(emit, this, [name, ...args]);
     };`,
  );
  writeFileSync(
    join(from, 'client.ts'),
    `export const sum = async ({ n }: { n: number }) => (await fetch('http://front/sum/' + n, { method: 'POST' })).text();
     export const asked = async () => void (await (await fetch('http://back/end', { method: 'POST', body: 'a'.repeat(300) })).text());`,
  );
});
afterAll(() => rmSync(from, { recursive: true }));

test('each request knows what caused it, on all hosts', async () => {
  const sums = scenario({
    name: 'sums',
    clients: 2,
    durationMs: 1_000,
    process: services(
      { redis: redis(), back: './back.ts', front: './front.ts' },
      { client: './client.ts', from },
    ),
    workload: calls({ sum: ({ client, calls: before }) => ({ n: 10 * client + before }) }, { thinkMs: 200 }),
    properties: [atEnd('asked')],
  });
  const plan = sums.plan(1);
  const recorder = recorderOf(sums, plan);
  const recorded = await inMacrotask(() => runSeed(sums, 1, { recorder }));
  const requests = requestsOf(recorder.record('sums', 1, plan.world));
  const byId = new Map(requests.map((one) => [one.id, one]));
  /** From the root to the request: who did what. */
  const pathOf = (id: string): string => {
    const one = byId.get(id);
    return one === undefined ? id : `${pathOf(one.cause)} > ${hostName(one.server, plan.world)} ${one.text}`;
  };
  const paths = requests.map(({ id }) => pathOf(id));
  // The first call of the second client: n is 10, in two parts, which run at the same time.
  for (const part of ['101', '102'])
    expect(paths).toContain(
      `call 1000001 > front POST /sum/10 > back GET /${part} > redis INCR asked/${part}`,
    );
  expect(paths).toContain(`check asked > back POST /end ${'a'.repeat(300)} > redis INCR asked/end`);
  expect(paths.some((path) => /^timer 1\.1\.\d+ > redis SET beat on$/.test(path))).toBe(true);
  const counted = requests.find(({ text }) => text === 'INCR asked/101')!;
  expect(counted.used).toMatchObject([{ key: 'asked/101', before: null, after: '1' }]);
  expect(counted.answer).toBe('1');
  expect(byId.get(counted.cause)).toMatchObject({ answer: expect.stringContaining('200 OK 1') });
  // Following them changes nothing. People see what Redis holds in the end.
  const again = await inMacrotask(() => runSeed(sums, 1, { until: recorded.events, dump: [0] }));
  expect(again.hash).toBe(recorded.hash);
  expect(again.views![0]!.state).toMatchObject({ holds: expect.arrayContaining(['asked/101 = 1']) });
});

test('a request has the line of the program that called fetch', async () => {
  // Outside of node_modules, where lines belong to packages.
  const folder = mkdtempSync(join(tmpdir(), 'places-'));
  writeFileSync(
    join(folder, 'client.mjs'),
    `export async function ask() {
       await (await fetch('http://server/')).text();
     }`,
  );
  writeFileSync(
    join(folder, 'server.mjs'),
    `import { createServer } from 'node:http';
     createServer((_, response) => response.end()).listen(80);`,
  );
  const asks = scenario({
    name: 'asks',
    clients: 1,
    durationMs: 1_000,
    process: services({ server: './server.mjs' }, { client: './client.mjs', from: folder }),
    workload: calls({ ask: () => ({}) }),
    properties: [],
  });
  const plan = asks.plan(1);
  const recorder = recorderOf(asks, plan);
  // A function of this file would be on the stack, and count as a part of the program.
  await inMacrotask(runSeed.bind(null, asks, 1, { recorder }));
  rmSync(folder, { recursive: true });
  expect(requestsOf(recorder.record('asks', 1, plan.world))[0]!.place).toMatch(/client\.mjs:2$/);
});

test('a recorded run follows a request through a thread, and has the same hash', async () => {
  writeFileSync(
    join(from, 'threads.mjs'),
    `import { createServer } from 'node:http';
     import { Worker, isMainThread, parentPort } from 'node:worker_threads';
     if (isMainThread) {
       const worker = new Worker(new URL(import.meta.url));
       createServer((request, response) => {
         if (request.url === '/outer') worker.postMessage('/inner');
         response.end();
       }).listen(80, () => fetch('http://localhost/outer'));
     } else parentPort.on('message', (path) => fetch('http://localhost' + path));`,
  );
  const process = services({ program: './threads.mjs' }, { from });
  const world = scenario({ name: 'threads', durationMs: 1_000, properties: [], process });
  const plan = world.plan(1);
  const recorder = recorderOf(world, plan);
  const { hash } = await inMacrotask(() => runSeed(world, 1, { recorder }));
  const [outer, inner] = requestsOf(recorder.record('threads', 1, plan.world));
  expect(inner).toMatchObject({ text: 'GET /inner', cause: outer!.id });
  expect((await inMacrotask(() => runSeed(world, 1))).hash).toBe(hash);
});
