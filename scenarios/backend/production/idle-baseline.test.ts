import { expect, test } from 'vitest';
import { hasNoWorkingCall } from '../../../reports/result/idle-baseline.ts';
import { folderWith } from '../../../sim/guest/harness.test-support.ts';
import { calls, healthy, inMacrotask, production, runSeed, scenario, services } from '../../index.ts';

const files = {
  'api.mjs': `import { createServer } from 'node:http'; createServer((_, response) => response.end()).listen(80);`,
  'client.mjs': `export const visit = async ({ port }) => (await fetch('http://api:' + port)).text();`,
};

test.each([
  ['production(), a wrong port', 81, { faults: production(), properties: [] }, true],
  ['healthy(), a wrong port', 81, { properties: healthy({ leaks: false }) }, true],
  ['production(), the right port', 80, { faults: production(), properties: [] }, false],
])('a run says whether no call works in the baseline run: %s', async (_, port, more, expected) => {
  const process = services({ api: 'api.mjs' }, { from: folderWith(files), client: 'client.mjs' });
  const workload = calls({ visit: { port } }, { thinkMs: 500 });
  const world = scenario({ name: 'shop', clients: 1, durationMs: 1_000, process, workload, ...more });
  expect(hasNoWorkingCall(await inMacrotask(() => runSeed(world, 1)))).toBe(expected);
});
