import { expect, test } from 'vitest';
import type { UnaidedBug } from './list.ts';
import { type Search, sighting, type UnaidedRow, unaidedSurprises, unaidedTable } from './outcome.ts';

const bug: UnaidedBug = {
  name: 'pool',
  summary: '',
  bad: {},
  mended: 'MENDED=1',
  symptom: /leaks/,
  budgetSeconds: 60,
};
const missed: Search = { verdict: 'held', seeds: 24, cpuSeconds: 2 };
const shown: Search = { verdict: 'violated', seeds: 4, cpuSeconds: 2, found: { seed: 4, as: 'violation' } };
const found: UnaidedRow = { bug, bad: shown, mended: missed };

test('the lowest seed with the symptom counts, also if it is only a warning', () => {
  const violations = [
    { seed: 1, message: 'a typo' },
    { seed: 4, message: 'it leaks' },
  ];
  expect(sighting(bug, { violations, warnings: [] })).toEqual({ seed: 4, as: 'violation' });
  expect(sighting(bug, { violations, warnings: [{ seed: 2, message: 'it leaks' }] })).toEqual({
    seed: 2,
    as: 'warning',
  });
  expect(sighting({ ...bug, symptom: undefined }, { violations, warnings: [] })).toBeUndefined();
});

test.each<[string, Partial<UnaidedRow>]>([
  ['a bug that is found and mended', {}],
  ['another violation of the mended version', { mended: { ...missed, verdict: 'violated' } }],
  ['no finding, if it has no symptom', { bug: { ...bug, symptom: undefined }, bad: missed }],
])('the list expects %s', (_, change) => {
  expect(unaidedSurprises({ ...found, ...change })).toEqual([]);
});

test.each<[string, Partial<UnaidedRow>]>([
  ['bad version: not found up to seed 24', { bad: missed }],
  ['bad version: the verdict is internal-error', { bad: { ...missed, verdict: 'internal-error' } }],
  ['mended version: the verdict is internal-error', { mended: { ...missed, verdict: 'internal-error' } }],
  ['mended version: seed 4 shows the same finding', { mended: shown }],
])('unexpected: %s', (text, change) => {
  expect(unaidedSurprises({ ...found, ...change })).toEqual([expect.stringContaining(`pool, ${text} (`)]);
});

test('a finding that the mended version shows too does not count', () => {
  expect(unaidedTable([found, { bug, bad: missed }, { ...found, mended: shown }])).toEqual([
    '| name | production() and healthy() | CPU s | mended          |',
    '| ---- | -------------------------- | ----- | --------------- |',
    '| pool | violation, seed 4          | 2.0   | not in 24 seeds |',
    '| pool | not found in 24 seeds      | 2.0   | not run         |',
    '| pool | violation, seed 4          | 2.0   | shows it too    |',
    '',
    '3 tried with production() and healthy(), 1 found.',
  ]);
});
