/** More cases than `allowed-runs.test.ts` has. */
import { expect, test } from 'vitest';
import { faultFunctions, shrinkRandomPlans } from './allowed-runs.test-support.ts';

test.each(faultFunctions)('each smaller run keeps the limits of %s()', async (name) => {
  const { runs, broken } = await shrinkRandomPlans(name, 10, 1);
  expect(broken).toEqual([]);
  expect(runs).toBeGreaterThan(0);
});
