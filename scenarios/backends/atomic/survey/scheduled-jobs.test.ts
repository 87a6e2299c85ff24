import { expect, test } from 'vitest';
import { nextSlotMs } from '../world/ticks.ts';
import { slotsOfCron } from './scheduled-jobs.ts';

const NOW_MS = Date.parse('2024-02-07T10:10Z');

test.each([
  [['*/15 * * * *'], '2024-02-07T10:15'],
  [['30 3 * * *', 'UTC'], '2024-02-08T03:30'],
  [['0 */6 * * *'], '2024-02-07T12:00'],
  [['15,45 9 * * 1-5'], '2024-02-08T09:15'],
  [['40 14 * * MON'], '2024-02-12T14:40'],
  [['0 0 31 * *'], '2024-03-31T00:00'],
  [['fees', '20 9 * * *', 'Europe/Berlin', '{}'], '2024-02-08T08:20'],
  [['20 9 1 JUL *', 'Europe/Berlin'], '2024-07-01T07:20'],
])('a job with the schedule %j is due at %s', (values, time) =>
  expect(nextSlotMs(slotsOfCron(values, NOW_MS)!, NOW_MS)).toBe(Date.parse(`${time}Z`)),
);

test('other texts give no times', () =>
  expect(slotsOfCron(['1 2 3 4 5', 'every day', 'SELECT * FROM a b', '*'], NOW_MS)).toBeNull());
