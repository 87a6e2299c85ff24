import { expect, test } from 'vitest';
import { campaign, lostEntry, outcome } from '../../../reports/result/campaign.test-support.ts';
import { tasksOf } from './shrink-kinds.ts';

test('findings of one run are numbered, so that their shrunk runs do not share a file', () => {
  const one = { ...lostEntry, rule: 'lost' };
  const other = { ...one, property: 'progress' };
  expect(tasksOf(campaign([outcome(1, [one, other])])).map(({ nth }) => nth)).toEqual([1, 2]);
  expect(tasksOf(campaign([outcome(1, [one]), outcome(2, [other])])).map(({ nth }) => nth)).toEqual([1, 1]);
});
