/** These tests take too long for `time-zones.test.ts`. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { dates } from '../../../../sim/programs/node/time/dates.test-support.ts';
import { linesOnNode } from '../../../../sim/programs/same-as-node.test-support.ts';

test('the zone and the language of the machine reach no run, in the main thread or in a worker, and they stay as they were', () => {
  const folder = folderWith({
    'dates.mjs': dates,
    'client.mjs': 'export const ask = () => null;',
    'host.mjs': `import { Worker, isMainThread } from 'node:worker_threads';
     import { calls, inMacrotask, runSeed, scenario, services } from '${pathToFileURL(resolve('dist/scenarios/index.js')).href}';
     const hour = () => new Date(0).getHours();
     const process = services({ app: './dates.mjs' }, { client: './client.mjs' });
     const world = scenario({ name: 'dates', clients: 1, durationMs: 100, properties: [], process, workload: calls({ ask: () => ({ hour: hour() }) }) });
     const lines = new Set();
     await inMacrotask(() => runSeed(world, 1, { listener: { printed: ({ text }) => void lines.add(text + ' at ' + hour()) } }));
     console.log([...lines].sort().join('\\n'), JSON.stringify(world.plan(1)).match(/"hour":\\d+/)[0]);
     console.log('outside', hour());
     if (isMainThread) new Worker(new URL(import.meta.url));`,
  });
  const inUtc = linesOnNode(folder, 'host.mjs', { TZ: 'UTC', LANG: 'en_US.UTF-8' });
  expect(inUtc.filter((line) => line.endsWith('"hour":0'))).toHaveLength(2);
  const inTokyo = linesOnNode(folder, 'host.mjs', { TZ: 'Asia/Tokyo', LANG: 'de_DE.UTF-8' });
  expect(inTokyo).toEqual(inUtc.map((line) => line.replace('outside 0', 'outside 9')));
});
