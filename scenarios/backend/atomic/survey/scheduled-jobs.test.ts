import { expect, test } from 'vitest';
import { nextSlotMs } from '../world/ticks.ts';
import { slotsOfCron } from './scheduled-jobs.ts';

test.each([
  ['*/15 * * * *', '2024-02-07T11:00'],
  ['20 * * * *', '2024-02-07T10:20'],
  ['30 3 * * *', '2024-02-08T03:30'],
  ['0 */6 * * *', '2024-02-08T00:00'],
  ['0 9 * * 1', '2024-02-12T09:00'],
  ['15,45 9 * * 1-5', '2024-02-12T09:15'],
  ['0 0 * * 0', '2024-02-11T00:00'],
  ['5 4 15 * *', '2024-02-15T04:05'],
])('a job with the schedule %s is due at %s', (text, time) =>
  expect(nextSlotMs(slotsOfCron(text)!, Date.parse('2024-02-07T10:10Z'))).toBe(Date.parse(`${time}Z`)),
);

test('other texts, and days that a month may lack, give no times', () =>
  expect(['1 2 3 4 5', 'every day', '0 0 31 * *'].map(slotsOfCron)).toEqual([null, null, null]));
