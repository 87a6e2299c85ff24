/**
 * Runs of ordinary programs take long, so a few operations are tried before others are removed one by one,
 * and work is counted in another way.
 */
import { expect, test } from 'vitest';
import { sizeOf } from '../../engine/replay/reduce.ts';
import { plannedId } from '../../engine/run/load-driver.ts';
import type { SmallerRun } from '../../engine/shrink/shrink-repro.ts';
import { counter, shrunk } from './programs.test-support.ts';

test('two calls and one service are left of many, and idle time at the end is left out', async () => {
  const { smallest, result, isSmallest, limit, runs } = await shrunk({});
  expect(smallest.before.operations).toBeGreaterThan(50);
  expect(smallest.after.operations).toBe(2);
  expect(smallest.run.plan.world.absent).toEqual([1]);
  expect([smallest.before.servers, smallest.after.servers]).toEqual([2, 1]);
  expect(result.findings).toMatchObject([{ property: 'nothingIsLost', message: 'additions were lost' }]);
  // All that follows the calls is left out, too.
  expect(sizeOf(smallest.run.plan).virtualUs).toBeLessThan(sizeOf(counter.plan(1)).virtualUs - 1_000_000);
  expect([isSmallest, limit]).toEqual([true, null]);
  expect(runs).toBeLessThan(150);
});

test('the calls that the timeline is about are tried first, also at once when it begins', async () => {
  const waits: number[][] = [];
  const calls = { ids: [plannedId(0, 20), plannedId(1, 25)], fromUs: 1_500_000, beside: [], kills: [] };
  const onSmaller = ({ run }: SmallerRun): void =>
    void waits.push(run.plan.clients.flatMap((client) => client.operations.map(({ waitUs }) => waitUs)));
  await shrunk({ calls, onSmaller, isLate: () => waits.length > 0 });
  expect(waits).toEqual([[1_500_000, 1_500_000]]);
});
