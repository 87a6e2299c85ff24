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

test.each([
  [true, 1],
  [false, 0],
])('if its heartbeats arrive: %s, stepping down is %i violation', (arrive, violations) => {
  const run = elected().see(0, { kind: 'committed', index: 1, term: 1, leading: true });
  for (const round of [1, 2, 3, 4]) {
    run.wait(50_000).see(0, { kind: 'roundSent', term: 1, round, asksForSleep: false });
    if (arrive) run.see(1, { kind: 'heartbeatArrived', leader: 0, term: 1 });
  }
  expect(run.see(0, steppedDown).findings).toHaveLength(violations);
});
