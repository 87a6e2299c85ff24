import { expect, test } from 'vitest';
import { lastSeedOfSweep, turnOf } from './turns.ts';

test('the last seed of the sweep makes its last run', () => {
  for (let runs = 1; runs < 12; runs += 1)
    expect(turnOf(lastSeedOfSweep(runs), runs)).toEqual({ kind: 'sweep', turn: runs - 1 });
});
