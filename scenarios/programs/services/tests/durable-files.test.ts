import { expect, test } from 'vitest';
import type { Nemesis } from '../../../backends/index.ts';
import { failingSyncs, kills, noRoom, powerCuts, safeWays, violating } from './durable-files.test-support.ts';
import type { Way } from './durable-files.test-support.ts';

const unsafe: [Way, string, Nemesis[]][] = [
  ['written in place', 'the power is cut', powerCuts],
  ['written in place', 'the disk is full', noRoom],
  ['written anew and renamed', 'the power is cut', powerCuts],
  ['synced, but errors of the disk are ignored', 'fsyncs fail and the power is cut', failingSyncs],
];
test.each(unsafe)('a state that is %s loses answered numbers when %s', async (way, _when, faults) => {
  // The search ends at the first violation. A full disk needs several seeds.
  const seeds = Array.from({ length: 60 }, (_, i) => i + 1);
  expect(await violating(way, faults, seeds)).not.toBeNull();
});

test('a killed program loses no written data', async () => {
  expect(await violating('written anew and renamed', kills, [1])).toBeNull();
});

test.each(safeWays.slice(0, 1))('a state that is %s survives all of these faults', async (way) => {
  for (const faults of [kills, powerCuts, noRoom, failingSyncs])
    expect(await violating(way, faults, [1])).toBeNull();
});
