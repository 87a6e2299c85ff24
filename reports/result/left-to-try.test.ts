import { expect, test } from 'vitest';
import { campaign, outcome } from './campaign.test-support.ts';
import { isCovered } from './left-to-try.ts';

test('a campaign is not covered if one of its scenarios has had no run', () => {
  const ran = campaign([outcome(1)]);
  expect(isCovered(ran)).toBe(true);
  expect(isCovered({ ...ran, scenarios: [...ran.scenarios, ...campaign([]).scenarios] })).toBe(false);
});
