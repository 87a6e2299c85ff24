import { expect, test } from 'vitest';
import { trialLines, unfinishedLines } from './trial-lines.ts';

test('a pair that its seed could not finish is not left for other seeds', () => {
  const [pairs, unfinished] = [{ 'a + a': 1, 'a + b': 0, 'b + b': 0 }, { 'b + b': 1 }];
  const counters = {
    'atomic-singles': { 'a alone': 1 },
    'atomic-unfinished': unfinished,
    'atomic-begun': { 'a + a': 1, 'a + b': 1 },
    judged: { 'atomic-calls trials': 40 },
  };
  expect(trialLines(pairs, { counters })).toEqual([
    [
      'atomic',
      '1 of 3 pairs and 1 of 1 single request tried, in 40 trials. 1 more has had its first trial. Left for other seeds:',
    ],
    ['', '· a + b'],
  ]);
  expect(unfinishedLines(unfinished, { counters })).toEqual([
    ['warning', expect.stringContaining('could not finish')],
    ['', '· b + b'],
  ]);
});

test('a pair that another pass has finished is not unfinished', () =>
  expect(unfinishedLines({ 'a + a': 1 }, { counters: { 'atomic-pairs': { 'a + a': 1 } } })).toEqual([]));
