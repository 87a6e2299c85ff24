/** Steps name the lines of packages that tell something, and show what no request shows. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import type { CallStack } from '../../../../core/observe-requests.ts';
import { logOf } from '../../../../reports/programs/log/log.ts';
import { crashes, jumpingWallClocks, scenario, services } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { recorderOf } from '../../../engine/run/what-led-to.ts';

/** The run of `app.mjs`, which may ask `api` if there are no faults. The packages have one file each. */
async function recordWith(
  app: string,
  packages: Record<string, string>,
  faults: ReturnType<typeof crashes>[] = [],
) {
  const from = mkdtempSync(join(tmpdir(), 'package-steps-'));
  const api = `import { createServer } from 'node:http';
    createServer((request, response) => response.end()).listen(80);`;
  const files = Object.entries(packages).map(([name, text]) => [`node_modules/${name}/index.js`, text]);
  for (const [path, text] of [...files, ['app.mjs', app], ['api.mjs', api]]) {
    mkdirSync(dirname(join(from, path!)), { recursive: true });
    writeFileSync(join(from, path!), text!);
  }
  const process = services({ app: './app.mjs', ...(faults.length === 0 && { api: './api.mjs' }) }, { from });
  const world = scenario({ name: 'package-steps', durationMs: 3_000, properties: [], process, faults });
  const plan = world.plan(1);
  const recorder = recorderOf(world, plan);
  try {
    const { hash, findings } = await inMacrotask(() => runSeed(world, 1, { recorder }));
    expect(findings).toEqual([]);
    expect((await inMacrotask(() => runSeed(world, 1))).hash).toBe(hash);
  } finally {
    rmSync(from, { recursive: true });
  }
  return recorder.record('package-steps', 1, plan.world);
}

const logWith = async (...given: Parameters<typeof recordWith>) => logOf(await recordWith(...given), null);

test('a request keeps the line of the program if a package sends it later', async () => {
  const record = await recordWith(
    `import { later } from 'later';
    (await import('node:http')).createServer(async () => {
      await later(process.nextTick);
      await later(queueMicrotask);
      await later(setImmediate);
      await later(setTimeout);
    }).listen(80, () => fetch('http://app'));`,
    {
      later: `exports.later = (defer) => new Promise((done) => defer(() => require('http').get('http://api', done)));`,
    },
  );
  const lines = record.observations
    .filter(({ observation }) => observation.kind === 'requestTaken')
    .map(({ observation }) => (observation as { stack?: CallStack }).stack ?? [])
    .filter((stack) => stack[0]?.owner === 'later')
    .map((stack) => stack.find(({ owner }) => owner === '')?.line);
  expect(lines).toEqual(['app.mjs:3', 'app.mjs:4', 'app.mjs:5', 'app.mjs:6']);
});

test('a request names the function of the imported package, and the wrapper but not the router', async () => {
  const log = await logWith(
    `import { load, save } from 'store';
    import { retry } from 'flow';
    import { chain } from 'router';
    await load();
    await save();
    await retry(() => fetch('http://api/wrapped'));
    await chain([(next) => next(), () => fetch('http://api/routed')]);`,
    {
      driver: `exports.send = (path) => fetch('http://api/' + path);`,
      store: `const ask = (path) => require('driver').send(path);
        exports.load = () => ask('load');
        exports.save = () => ask('save');`,
      flow: `exports.retry = async (work) => {
          await null;
          return await work();
        };`,
      router: `exports.chain = function chain([first, ...rest]) {
          return first(() => chain(rest));
        };`,
    },
  );
  const requests = log.filter(({ kind }) => kind === 'request');
  expect(requests.map(({ request, within, wrapper }) => [request!.text, within, wrapper])).toEqual([
    ['GET /load', 'store/index.js:2', undefined],
    ['GET /save', 'store/index.js:3', undefined],
    ['GET /wrapped', undefined, 'flow/index.js:3'],
    ['GET /routed', undefined, undefined],
  ]);
});

test("a package's own requests name the callers of its helper, although they have one shape", async () => {
  const log = await logWith(
    `import { keep } from 'lease';
    import { send } from 'driver';
    await send('other');
    keep();`,
    {
      driver: `exports.send = (path) => fetch('http://api/' + path);`,
      lease: `const ask = () => require('driver').send('lease');
        const renew = () => ask();
        const check = () => ask();
        exports.keep = async () => [await null, setInterval(renew, 1_000), setInterval(check, 1_100)];`,
    },
  );
  const requests = log.filter(({ kind }) => kind === 'request').slice(1, 3);
  expect(requests.map(({ request, within }) => [request!.text, within])).toEqual([
    ['GET /lease', 'lease/index.js:2'],
    ['GET /lease', 'lease/index.js:3'],
  ]);
});

test('a cancelled timer is a step if other work cancels it and its line sets no other', async () => {
  const log = await logWith(
    `import { arm, disarm, touch } from 'guard';
    arm();
    touch();
    clearTimeout(setTimeout(() => {}, 300));
    setTimeout(() => (touch(), disarm()), 100);
    setTimeout(() => {}, 1_000);`,
    {
      guard: `let reset, idle;
        exports.arm = () => (reset = setTimeout(() => {}, 500));
        exports.disarm = () => clearTimeout(reset);
        exports.touch = () => (clearTimeout(idle), (idle = setTimeout(() => {}, 200)));`,
    },
  );
  expect(log.filter(({ kind }) => kind === 'detail')).toMatchObject([
    {
      text: expect.stringMatching(/^cancelled a timer of 500 ms from guard\/index.js:2, due at 0.50\d s/),
      place: 'app.mjs:5',
      within: 'guard/index.js:3',
    },
  ]);
});

test('a connection that ends in a timer of a package names the line that set it', async () => {
  const log = await logWith(
    `import { connect } from 'node:net';
    import { watch } from 'guard';
    watch(connect(80, 'api', function () { this.write('GET'); }));`,
    { guard: 'exports.watch = (socket) => setTimeout(() => socket.destroy(), 100);' },
  );
  expect(log.map(({ text }) => text)).toContainEqual(
    expect.stringContaining('to api in a timer of 100 ms from guard/index.js:1'),
  );
});

test('each line that reads a clock has one step after a jump', async () => {
  const log = await logWith(
    `import { age } from 'ages';
    setInterval(age, 10);`,
    { ages: 'exports.age = () => Date.now();' },
    [jumpingWallClocks({ everyMs: [500, 600], lastMs: [100, 200] })],
  );
  const [jump, read, back] = log.filter(({ kind }) => kind === 'fault' || kind === 'detail');
  const amount = /jumped (.* (back|ahead))/.exec(jump!.text)![1];
  expect(read).toMatchObject({
    text: `read its wall clock, which had jumped ${amount}`,
    within: 'ages/index.js:1',
  });
  expect(back!.kind).toBe('fault');
});

test('files have their lines, and a read says what a power cut has changed', async () => {
  const saving = (flush: boolean) =>
    logWith(
      `import { existsSync, readFileSync } from 'node:fs';
      import { save } from 'saver';
      if (existsSync('data')) readFileSync('data');
      save('data', 'x'.repeat(3_000));`,
      {
        saver: `const fs = require('node:fs');
        exports.save = (path, text) => {
          const file = fs.openSync('new', 'w');
          fs.writeSync(file, text);
          if (${flush}) fs.fsyncSync(file);
          fs.closeSync(file);
          fs.renameSync('new', path);
        };`,
      },
      [crashes({ everyMs: [200, 300], downMs: [10, 20], power: 1 })],
    );
  const [careless, careful] = [await saving(false), await saving(true)];
  expect(careful.slice(0, 4).map(({ text, place, within }) => [text.split(':')[0], place, within])).toEqual([
    ['opened /app/new for writing, which created it empty', 'app.mjs:4', 'saver/index.js:3'],
    ['wrote /app/new', 'app.mjs:4', 'saver/index.js:4'],
    ['finished an fsync of /app/new', 'app.mjs:4', 'saver/index.js:5'],
    ['renamed /app/new to /app/data', 'app.mjs:4', 'saver/index.js:7'],
  ]);
  const losses = (log: typeof careful) => log.filter(({ text }) => text.includes('Before the power cut'));
  expect(losses(careless)[0]!.text).toMatch(
    /^read \/app\/data: .* it held x+…, and the host had finished no fsync$/,
  );
  expect(losses(careful)).toEqual([]);
});
