import { EventEmitter } from 'node:events';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { WaitWatch } from '../../../../sim/programs/index.ts';
import { atEnd, calls, crashes, redis, scenario, services } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { findWaits } from './find-waits.ts';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'waits-')));
symlinkSync(join(import.meta.dirname, '../../../../node_modules'), join(root, 'node_modules'), 'junction');
afterAll(() => rmSync(root, { recursive: true, force: true }));

const failsLate = `import assert from 'node:assert';
  export const ask = () => fetch('http://api/').then((answer) => answer.text());
  export async function check() {
    await new Promise((resolve) => setTimeout(resolve, 2_000));
    assert.fail('wrong');
  }`;

/** A client asks `api` a few times, and then a check fails. `handler` begins at api.js:2. */
function failing(
  handler: string,
  { setUp = '', files = {}, more = {}, faults = [] as ReturnType<typeof crashes>[] } = {},
) {
  const from = mkdtempSync(join(root, 'case-'));
  const api = `import { createServer } from 'node:http'; ${setUp}; createServer(async (request, response) => {
    ${handler}
  }).listen(80);`;
  const all = { 'package.json': '{"type":"module"}', 'api.js': api, 'client.js': failsLate, ...files };
  for (const [name, text] of Object.entries(all)) {
    mkdirSync(join(from, name, '..'), { recursive: true });
    writeFileSync(join(from, name), text);
  }
  return scenario({
    name: 'waits',
    clients: 1,
    durationMs: faults.length > 0 ? 10_000 : 400,
    process: services({ api: './api.js', ...more }, { client: './client.js', from }),
    workload: calls({ ask: {} }, { thinkMs: faults.length > 0 ? 500 : 50 }),
    faults,
    properties: [atEnd('check')],
  });
}

/** Times depend on the seed. */
const plain = (text = '') => text.replaceAll(/\d+\.\d{3} s/g, 'T');

function waitsOf(failed: ReturnType<typeof failing>, runsMax = 10) {
  return inMacrotask(() => {
    const plan = failed.plan(1);
    const { findings, resolutions } = runSeed(failed, 1, { plan, withTimeline: false });
    const options = { runsMax, onProgress() {} };
    const found = findWaits(failed, { plan, decisions: [], resolutions }, findings[0]!, options);
    const texts = found.waits.map(({ node, text }) => plain(`${plan.world.hostNames![node]} ${text}`));
    return { ...found, texts };
  });
}

const forgets = () =>
  failing(`response.end(await take());`, {
    setUp: `import { take } from 'queue'`,
    files: {
      'node_modules/queue/package.json': '{}',
      'node_modules/queue/index.js': `let waiting = [];
        exports.take = function take() {
          setTimeout(reconnect, 100);
          return new Promise((resolve) => waiting.push(resolve));
        };
        function reconnect() {
          const count = waiting.length;
          reset();
          return count;
        }
        function reset() {
          let tries = 0;
          waiting = [];
          tries += 1;
        }`,
    },
  });

test('names the line of a package that drops a promise, and the call that waits for it', async () => {
  const { on } = EventEmitter.prototype;
  const { texts, waits, steps, runs, isComplete } = await waitsOf(forgets());
  expect(steps).toMatchObject([
    {
      seq: waits[0]!.seq,
      text: 'began to wait for a promise made in take (queue/index.js:4), awaited at api.js:2',
    },
    {
      seq: waits[0]!.dropped!.seq,
      text: expect.stringContaining('it was dropped in reset (queue/index.js:13)'),
    },
  ]);
  expect(texts).toEqual([
    'api has waited since T for a promise made in take (queue/index.js:4), awaited at api.js:2',
    'api took GET / of client-1 at T, and has not answered it',
    'client-1 has waited since T for a promise of fetch() at client.js:2',
    'client-1 called ask at T, which has not ended',
  ]);
  expect(plain(waits[0]!.dropped!.text)).toBe(
    'Nothing can settle it since T. It was dropped in reset (queue/index.js:13), called from reconnect (queue/index.js:8).',
  );
  expect(waits[0]!.dropped!.at - waits[0]!.at).toBeGreaterThan(99_000);
  expect(runs).toBeLessThanOrEqual(5);
  expect(isComplete).toBe(true);
  expect(EventEmitter.prototype.on).toBe(on);
  expect(globalThis.gc).toBeUndefined();
});

test('says only that a promise is lost if the budget ends', async () => {
  const { texts, waits, runs, isComplete } = await waitsOf(forgets(), 1);
  expect(texts[0]).toMatch(/awaited at api.js:2; nothing can settle it any more$/);
  expect([waits[0]!.dropped, runs, isComplete]).toEqual([undefined, 1, false]);
});

test('folds promises that something still holds, and finds leaks of intervals, listeners and connections', async () => {
  const { texts, runs } = await waitsOf(
    failing(
      `response.end(); (function tick() { setTimeout(tick, 300); })();
      setInterval(() => {}, 500);
      bus.on('change', () => {});
      connect(80, 'api').write('GET /');
      await new Promise((resolve) => held.push(resolve));`,
      {
        setUp: `import { connect } from 'node:net'; import Bus from 'node:events'; const bus = new Bus(), held = []`,
      },
    ),
  );
  expect(texts.map((text) => text.replace(/ \d+ (?!ms)/, ' N '))).toEqual([
    'api has N intervals of 500 ms set at api.js:3, the oldest from T',
    "api has N listeners for 'change' on one emitter, added at api.js:4",
    'api has N timers of 300 ms set at api.js:2, the oldest from T',
    'api has waited since T for N promises made at api.js:6',
    'api has N connections to api open, made at api.js:5; all have been without a response since T',
  ]);
  expect(runs).toBe(1);
});

test('finds a loop over a stream that never ends', async () => {
  const setUp = `import { PassThrough } from 'node:stream'; const held = []`;
  const handler = `response.end(); held.push(new PassThrough()); held.at(-1).write('a');
    for await (const part of held.at(-1)) void part;`;
  const { texts } = await waitsOf(failing(handler, { setUp }));
  expect(texts).toEqual([
    expect.stringMatching(/^api has waited since T for \d+ promises of next\(\) at api.js:3$/),
  ]);
});

test('lists nothing for sleeps, cleared timeouts, unread bodies and an idle consumer', async () => {
  const healthy = failing(
    `let timer;
    const timeout = new Promise((_, reject) => (timer = setTimeout(reject, 5_000)));
    await Promise.race([sleep(5), timeout, new Promise(() => {})]);
    clearTimeout(timer);
    response.end('ok');`,
    {
      setUp: `import { setTimeout as sleep } from 'node:timers/promises'`,
      more: { redis: redis(), worker: './worker.js' },
      files: {
        'worker.js': `import { Redis } from 'ioredis';
          setInterval(() => fetch('http://api/').catch(() => {}), 700);
          (async () => { for (;;) await new Promise((resolve) => setTimeout(resolve, 200)); })();
          await new Redis('redis://redis').subscribe('news');
          await new Redis('redis://redis').blpop('jobs', 0);`,
      },
    },
  );
  expect(await waitsOf(healthy)).toMatchObject({ texts: [], runs: 1 });
});

test('says what a process waited for when it crashed', async () => {
  const { texts } = await waitsOf(
    failing(`response.end(); await sleep(60_000);`, {
      setUp: `import { setTimeout as sleep } from 'node:timers/promises'`,
      faults: [crashes({ power: 0 })],
    }),
  );
  expect(texts[0]).toMatch(/^api was waiting for .* of 1 min set at api.js:2 when it crashed at T$/);
});

test('watching changes no hash', async () => {
  const failed = forgets();
  const hashes: string[] = [];
  const run = () => hashes.push(runSeed(failed, 1, { withTimeline: false }).hash);
  await inMacrotask(() => [run(), new WaitWatch().during(run)]);
  expect(hashes[1]).toBe(hashes[0]);
});

test('a request whose slow answer shows the violation does not wait any more', async () => {
  const client = `export const ask = () => {};
    export async function check() { throw new Error(await (await fetch('http://api/')).text()); }`;
  const slow = failing(`setTimeout(() => response.end('wrong'), 3_000);`, { files: { 'client.js': client } });
  expect((await waitsOf(slow)).texts).toEqual([]);
});

test('the search for the statement steps over WebAssembly', async () => {
  // The module exports spin(n), which counts n down to 0.
  const spin = 'AGFzbQEAAAABBQFgAX8AAwIBAAcIAQRzcGluAAAKEAEOAANAIABBAWsiAA0ACws=';
  const failed = failing(
    `setTimeout(() => {
      spin(5_000_000);
      waiting = [];
      spin(1);
    }, 100);
    await new Promise((resolve) => waiting.push(resolve));`,
    {
      setUp: `let waiting = []; const { spin } = new WebAssembly.Instance(new WebAssembly.Module(Buffer.from('${spin}', 'base64'))).exports`,
    },
  );
  const { waits } = await waitsOf(failed);
  expect(waits[0]!.dropped!.text).toContain('api.js:4');
});
