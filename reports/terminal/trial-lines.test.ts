import { expect, test } from 'vitest';
import { trialLines, unfinishedLines } from './trial-lines.ts';

test('a pair that its seed could not finish is not left for other seeds', () => {
  const [pairs, unfinished] = [{ 'a + a': 1, 'a + b': 0, 'b + b': 0 }, { 'b + b': 1 }];
  const counters = {
    'atomic-singles': { 'a alone': 1 },
    'atomic-unfinished': unfinished,
    'atomic-last-seed': { 3: 0 },
    judged: { 'atomic-calls trials': 40 },
  };
  expect(trialLines(pairs, { counters })).toEqual([
    [
      'atomic',
      '1 of 3 pairs and 1 of 1 single request tried, in 40 trials. Seeds 1 to 3 have all of them. Left for other seeds:',
    ],
    ['', '· a + b'],
  ]);
  expect(unfinishedLines(unfinished)).toEqual([
    ['warning', expect.stringContaining('could not finish')],
    ['', '· b + b'],
  ]);
});
