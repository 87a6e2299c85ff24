/** Recorded runs follow requests of HTTP/2, although many share a connection. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { hostName } from '../../../../properties/run/hosts.ts';
import { requestsOf } from '../../../../properties/programs/requests/requests.ts';
import { calls, crashes, partitions, redis, scenario, services } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { recorderOf } from '../../../engine/run/what-led-to.ts';

const ask = `
  import http2 from 'node:http2';
  const sessions = new Map<string, http2.ClientHttp2Session>();
  export async function ask(at: string, path: string): Promise<string> {
    let session = sessions.get(at);
    if (session === undefined || session.closed || session.destroyed) {
      session = http2.connect(at).on('error', () => {});
      sessions.set(at, session);
    }
    const stream = session.request({ ':path': path, ':method': 'POST' });
    // The host may be gone without a word, so the next request takes a new connection.
    const limit = setTimeout(() => session.destroy(), 500);
    stream.end('body of ' + path);
    let text = '';
    for await (const part of stream) text += part;
    clearTimeout(limit);
    if (text === '') throw new Error('no answer');
    return text;
  }`;

let from = '';
beforeAll(() => {
  // The folder is inside the package, so that programs can import npm packages.
  const folder = join(import.meta.dirname, '../../../../node_modules/.cache');
  mkdirSync(folder, { recursive: true });
  from = mkdtempSync(join(folder, 'http2-'));
  writeFileSync(join(from, 'ask.ts'), ask);
  writeFileSync(
    join(from, 'front.ts'),
    `import http2 from 'node:http2';
     import { ask } from './ask.ts';
     http2.createServer(async ({ url }, response) => {
       const parts = await Promise.all([1, 2].map((part) => ask('http://back', url + part))).catch(() => []);
       response.end(parts.join());
     }).listen(80);`,
  );
  writeFileSync(
    join(from, 'back.ts'),
    `import http2 from 'node:http2';
     import { Redis } from 'ioredis';
     const redis = new Redis('redis://redis').on('error', () => {});
     http2.createServer().on('stream', (stream, headers) => {
       stream.on('error', () => {}).resume().on('end', () => {
         redis.incr('asked' + headers[':path'], (_, count) => {
           if (stream.destroyed) return;
           stream.respond();
           stream.end(String(count));
         });
       });
     }).listen(80);`,
  );
  writeFileSync(
    join(from, 'client.ts'),
    `import { ask } from './ask.ts';
     export const sum = ({ n }: { n: number }) => ask('http://front', '/' + n);`,
  );
});
afterAll(() => rmSync(from, { recursive: true }));

const process = () =>
  services({ redis: redis(), back: './back.ts', front: './front.ts' }, { client: './client.ts', from });

test('each request knows what caused it, and its answer', async () => {
  const sums = scenario({
    name: 'sums',
    clients: 1,
    durationMs: 1_000,
    process: process(),
    workload: calls({ sum: ({ calls: before }) => ({ n: 10 + before }) }, { perSecond: 50 }),
    properties: [],
  });
  const plan = sums.plan(1);
  const recorder = recorderOf(sums, plan);
  const { hash } = await inMacrotask(() => runSeed(sums, 1, { recorder }));
  const requests = requestsOf(recorder.record('sums', 1, plan.world));
  const byId = new Map(requests.map((one) => [one.id, one]));
  const pathOf = (id: string): string => {
    const one = byId.get(id);
    return one === undefined ? id : `${pathOf(one.cause)} > ${hostName(one.server, plan.world)} ${one.text}`;
  };
  const paths = requests.map(({ id }) => pathOf(id));
  for (const [call, n] of [
    ['call 1', 10],
    ['call 2', 11],
  ])
    for (const part of [1, 2])
      expect(paths).toContain(
        `${call} > front POST /${n} body of /${n} > back POST /${n}${part} body of /${n}${part} > redis INCR asked/${n}${part}`,
      );
  const first = requests.find(({ text }) => text.startsWith('POST /101'))!;
  expect(first.answer).toContain('200 OK 1');
  // Following them changes nothing.
  expect((await inMacrotask(() => runSeed(sums, 1))).hash).toBe(hash);
});

test('services answer again after crashes and partitions', async () => {
  const faulty = scenario({
    name: 'faulty',
    clients: 2,
    durationMs: 8_000,
    process: process(),
    workload: calls({ sum: ({ random }) => ({ n: random.below(5) }) }, { perSecond: 10 }),
    faults: [crashes(), partitions()],
    properties: [],
  });
  for (const seed of [1, 2, 3]) {
    const { findings, counts, faults } = await inMacrotask(() => runSeed(faulty, seed));
    expect(findings).toEqual([]);
    expect(Object.keys(faults).length).toBeGreaterThan(1);
    expect(counts.operationsOk).toBeGreaterThan(20);
  }
});

test('a request knows that its client cancelled it, but not the end of its connection; also on a high port', async () => {
  writeFileSync(
    join(from, 'slow.ts'),
    `import http2 from 'node:http2';
     http2.createServer(({ url }, response) => {
       if (url === '/answered') response.end();
       if (url === '/dropped') setTimeout(() => globalThis.process.exit(0), 200);
     }).listen(50051);`,
  );
  writeFileSync(
    join(from, 'impatient.ts'),
    `import http2 from 'node:http2';
     const session = http2.connect('http://slow:50051').on('error', () => {});
     const ask = (path: string, signal?: AbortSignal) =>
       session.request({ ':path': path }, { signal }).on('error', () => {}).resume();
     ask('/answered');
     ask('/cancelled', AbortSignal.timeout(100));
     ask('/dropped');`,
  );
  const slow = scenario({
    name: 'slow',
    nodes: 2,
    durationMs: 1_000,
    process: services({ slow: { run: './slow.ts', restartMs: 10 }, impatient: './impatient.ts' }, { from }),
    properties: [],
  });
  const plan = slow.plan(1);
  const recorder = recorderOf(slow, plan);
  await inMacrotask(() => runSeed(slow, 1, { recorder }));
  const fates = requestsOf(recorder.record('slow', 1, plan.world)).map(({ text, heard, cancelled }) => ({
    text,
    isHeard: heard >= 0,
    isCancelled: cancelled !== undefined,
  }));
  expect(fates).toEqual([
    { text: 'GET /answered', isHeard: true, isCancelled: false },
    { text: 'GET /cancelled', isHeard: false, isCancelled: true },
    { text: 'GET /dropped', isHeard: false, isCancelled: false },
  ]);
});
