import { expect, test } from 'vitest';
import { inMacrotask, runSeed } from '../../index.ts';
import type { Scenario } from '../../index.ts';
import { mistakes, shopWith } from './mongodb-races.test-support.ts';

/** @returns the seed and the message of the first violation */
async function firstViolation(shop: Scenario, seeds: number): Promise<string | null> {
  for (let seed = 1; seed <= seeds; seed += 1) {
    const { findings } = await inMacrotask(() => runSeed(shop, seed, { tellStory: false }));
    if (findings[0] !== undefined) return `seed ${seed}: ${findings[0].message}`;
  }
  return null;
}

test.each([
  ['look then insert', /there are two documents/],
  ['read then save', /shop\.totals:1\.n was read as .* that change is lost/],
  ['an upsert without a unique index', /there are two documents/],
  ['a transaction without a retry', /500 .*Write conflict/],
] as const)('%s is found within 20 seeds', async (name, message) => {
  expect(await firstViolation(shopWith(mistakes[name], 'wrong'), 20)).toMatch(message);
});

test.each(Object.entries(mistakes))(
  'the mended form of %s holds',
  { timeout: 1_200_000 },
  async (_, mistake) => {
    expect(await firstViolation(shopWith(mistake, 'right'), 200)).toBeNull();
  },
);
