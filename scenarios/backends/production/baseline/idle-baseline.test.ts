import { expect, test } from 'vitest';
import { hasNoWorkingCall } from '../../../../reports/result/idle-baseline.ts';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import {
  atomicCalls,
  calls,
  healthy,
  inMacrotask,
  production,
  recorded,
  runSeed,
  scenario,
  services,
} from '../../index.ts';
import { entry } from '../../recorded/entry.test-support.ts';

const files = {
  'api.mjs': `import { createServer } from 'node:http'; createServer((_, response) => response.end()).listen(80);`,
  'dead.mjs': `throw new Error('bad configuration');`,
  'client.mjs': `export const visit = async ({ port }) => (await fetch('http://api:' + port)).text();`,
};

test.each([
  ['production(), a wrong port', 81, { faults: production(), properties: [] }, true],
  ['healthy(), a wrong port', 81, { properties: healthy({ leaks: false }) }, true],
  ['production(), the right port', 80, { faults: production(), properties: [] }, false],
])('a run says whether no call works in the baseline run: %s', async (_, port, more, expected) => {
  const process = services({ api: 'api.mjs' }, { from: folderWith(files), client: 'client.mjs' });
  const workload = calls({ visit: { port } }, { thinkMs: 500 });
  const world = scenario({ name: 'shop', clients: 1, durationMs: 10_000, process, workload, ...more });
  expect(hasNoWorkingCall(await inMacrotask(() => runSeed(world, 1)))).toBe(expected);
});

test('a program in a crash loop gets only the baseline run, which reports its error', async () => {
  const world = scenario({
    name: 'dead',
    clients: 1,
    process: services({ api: 'dead.mjs' }, { from: folderWith(files), client: 'client.mjs' }),
    workload: calls({ visit: { port: 80 } }, { thinkMs: 10 }),
    faults: production(),
    properties: [...healthy(), atomicCalls()],
  });
  const result = await inMacrotask(() => runSeed(world, 1));
  expect(hasNoWorkingCall(result)).toBe(true);
  expect([...world.learnt!.keys()].join()).not.toMatch(/recovers|limits/);
  expect(result.virtualUs).toBeLessThan(20_000_000);
  expect(result.findings).toMatchObject([
    { property: 'no-crashes', message: expect.stringContaining('bad configuration') },
  ]);
});

test.each([{ ready: true }, {}])(
  'the dry run of a recording gives up in a crash loop, with its error: %j',
  async (more) => {
    const from = folderWith({ ...files, 'a.har': JSON.stringify({ log: { entries: [entry('GET /a')] } }) });
    const process = services({ api: { run: 'dead.mjs', ...more } }, { from });
    const world = scenario({
      name: 'dead',
      clients: 1,
      process,
      workload: recorded(`${from}/a.har`),
      properties: [],
    });
    await expect(inMacrotask(() => world.plan(1))).rejects.toThrow('api failed: bad configuration');
  },
);
