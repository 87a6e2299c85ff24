import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { leaderStays } from './leader-stays.ts';

const elected = () => new ObservedRun([leaderStays]).elect(0, 1, 0, 0, [0, 1]);
const steppedDown = { kind: 'steppedDown', term: 1, reason: 'higher-term', uncommitted: 0 } as const;

test('a leader that has committed must not step down', () => {
  const run = elected().see(0, { kind: 'committed', index: 1, term: 1, leading: true });
  expect(run.see(0, steppedDown).only()).toMatchObject({ rule: 'deposed', about: { term: 1 } });
});

test('a rival may depose it before that', () => {
  expect(elected().see(0, steppedDown).findings).toEqual([]);
});
