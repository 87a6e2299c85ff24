import { expect, test } from 'vitest';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';
import { shop, violated } from './stub.test-support.ts';

test('a retry after a lost answer of a payment provider charges twice', async () => {
  const lines = await violated('careless');
  expect(lines).toContainEqual(expect.stringMatching(/^order \d+ was charged twice/));
  expect(lines).toContainEqual(expect.stringMatching(/the response (got lost|takes \d+ s): POST \/charges/));
});

test('a stub keeps its requests when its power is cut', async () => {
  const cuts = shop('careful', 'nothingIsForgotten', { power: 1 });
  for (const seed of [1, 2, 3]) {
    const { findings } = await inMacrotask(() => runSeed(cuts, seed));
    expect(findings).toEqual([]);
  }
});
