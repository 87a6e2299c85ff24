import { expect, test } from 'vitest';
import { trialLines, unfinishedLines } from './trial-lines.ts';

test('a pair that its seed could not finish is not left for other seeds', () => {
  const [pairs, unfinished] = [{ 'a + a': 1, 'a + b': 0, 'b + b': 0 }, { 'b + b': 1 }];
  const counters = {
    'atomic-singles': { 'a alone': 1 },
    'atomic-unfinished': unfinished,
    'atomic-begun': { 'a + a': 1, 'a + b': 1 },
    checked: { 'atomic-calls trials': 40 },
  };
  expect(trialLines(pairs, { counters })).toEqual([
    [
      'atomic',
      'Tested 1 of 3 pairs of operations for races, and 1 of 1 request for partial writes. That took 40 trials (a trial forces one order of steps, or one fault). 1 more was tested in part. Left for other seeds:',
    ],
    ['', '· a + b'],
  ]);
  expect(unfinishedLines(unfinished, { counters })).toEqual([
    ['warning', expect.stringContaining('could not complete'), expect.stringContaining('--verbose')],
    ['', '· b + b'],
  ]);
});

test('a pair that another pass has finished is not unfinished', () =>
  expect(unfinishedLines({ 'a + a': 1 }, { counters: { 'atomic-pairs': { 'a + a': 1 } } })).toEqual([]));
