import { expect, test } from 'vitest';
import { whenStalled } from './limits.ts';

test.each([
  ['most writes work, and none has come for a while', true, { requests: 700, working: 7, latestAt: 500 }],
  ['a write has just come', false, { requests: 700, working: 7, latestAt: 650 }],
  ['few writes work', false, { requests: 1_400, working: 5, latestAt: 100 }],
  ['it has been cheap so far', false, { requests: 500, working: 9, latestAt: 100 }],
  ['it has reached its limit', true, { requests: 1_500, working: 0, latestAt: 0 }],
])('if %s, that the search ends is %s', (_, ends, standing) => {
  expect(whenStalled({ ...standing, all: 10 })).toBe(ends);
});
