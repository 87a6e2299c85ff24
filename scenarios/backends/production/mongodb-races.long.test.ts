import { expect, test } from 'vitest';
import { firstViolation, mistakes, shopWith } from './mongodb-races.test-support.ts';

test.each([
  ['look then insert', /there are two documents/],
  ['read then save', /shop\.totals:1\.n was read as .* that change is lost/],
  ['an upsert without a unique index', /there are two documents/],
  ['a transaction without a retry', /500 .*Write conflict/],
] as const)('%s is found within 20 seeds, and its mended form holds', async (name, message) => {
  expect(await firstViolation(shopWith(mistakes[name], 'wrong'), 20)).toMatch(message);
  expect(await firstViolation(shopWith(mistakes[name], 'right'), 20)).toBeNull();
});
