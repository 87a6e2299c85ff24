import { expect, test } from 'vitest';
import { failingSyncs, kills, noRoom, powerCuts, safeWays, violating } from './durable-files.test-support.ts';

test('a killed program loses no written data', async () => {
  expect(await violating('written anew and renamed', kills, [2, 3, 4, 5, 6])).toBeNull();
});

test.each(safeWays)('a state that is %s survives all of these faults', async (way) => {
  for (const faults of [kills, powerCuts, noRoom, failingSyncs])
    expect(await violating(way, faults, [1, 2, 3])).toBeNull();
});
