/** These tests take too long for `authoring.test.ts`. */
import { expect, test } from 'vitest';
import { calls, inMacrotask } from '../../../backends/index.ts';
import { orSayWhere } from '../../runtime/endless.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { shop, run } from './authoring.test-support.ts';

test('an endless chain of promises is stopped, also in the thread of a test', async () => {
  const world = shop({ workload: calls({ loops: {} }) });
  const loop = () => orSayWhere((eachSecond) => runSeed(world, 1, { eachSecond }), 500);
  await expect(inMacrotask(loop)).rejects.toThrow(
    /^client-\d did not give the thread back for 0.5 s: it loops for ever, or its promises have no end/,
  );
  expect((await run(shop({ durationMs: 500 }))).findings).toEqual([]);
});

test('perSecond is the rate of all clients together', async () => {
  const { counts } = await run(
    shop({ durationMs: 10_000, workload: calls({ pay: { order: 1 } }, { perSecond: 35 }) }),
  );
  expect(counts.operationsOk / 10).toBeGreaterThan(30);
  expect(counts.operationsOk / 10).toBeLessThan(40);
});
