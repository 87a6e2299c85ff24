import { expect, test } from 'vitest';
import { lastSeedOfSweep, turnOf } from './turns.ts';

test('the last seed of the sweep makes its last run', () => {
  for (let runs = 1; runs < 12; runs += 1)
    expect(turnOf(lastSeedOfSweep(runs), runs)).toEqual({ kind: 'sweep', turn: runs - 1 });
});

test('after the first round, most seeds sweep while many pairs are left', () => {
  const kinds = Array.from({ length: 15 }, (_, i) => turnOf(i + 1, 6).kind).join(' ');
  expect(kinds).toBe(
    'gentle sweep storm sweep storm sweep sweep sweep sweep storm gentle sweep storm storm storm',
  );
});
