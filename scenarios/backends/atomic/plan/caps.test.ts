import { expect, test } from 'vitest';
import { LeftOutLog } from './caps.ts';

const states = ['a', 'b', 'c', 'd'];

test('a list that is cut is entered, with the cap that has cut it', () => {
  const log = new LeftOutLog();
  expect(log.take('states', 'POST /a', states)).toEqual(['a', 'b', 'c']);
  expect(log.counters(1)).toMatchObject({
    'atomic-left-out': { 'POST /a: it got only 3 of 4 starting states for a route': 1 },
    'atomic-caps': { '3 starting states for a route': 1, '25 trials for one set of requests': 0 },
  });
});

test('effort raises all caps', () => {
  const log = new LeftOutLog(2);
  expect(log.take('states', 'POST /a', states)).toEqual(states);
  expect(log.entries).toEqual([]);
  expect(log.most('trials')).toBe(50);
});
