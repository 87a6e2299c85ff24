import { expect, test } from 'vitest';
import type { Observation } from '../../core/observe.ts';
import { ObservedRun } from '../observed-run.test-support.ts';
import { commitsAcknowledged } from './commits-acknowledged.ts';

const acknowledged = { kind: 'appendAnswered', follower: 1, term: 3, success: true, index: 5 };
const electedAgain = { kind: 'leaderElected', term: 3, lastIndex: 0, lastTerm: 0 };

/** n0 leads term 3, and commits entry 5 after these steps. */
function brokenRules(...steps: Observation[]): unknown[] {
  const run = new ObservedRun([commitsAcknowledged]).see(0, electedAgain);
  for (const step of steps) run.see(0, step);
  run.see(0, { kind: 'committed', index: 5, term: 3, leading: true }).end();
  return run.findings.map(({ rule }) => rule);
}

test('an acknowledgement covers earlier entries, and a late one takes nothing back', () => {
  expect(brokenRules(acknowledged)).toEqual([]);
  expect(brokenRules({ ...acknowledged, index: 7 }, { ...acknowledged, index: 2 })).toEqual([]);
});

test.each([
  ['an earlier entry', [{ ...acknowledged, index: 4 }]],
  ['a rejection', [{ ...acknowledged, success: false }]],
  ['a response to an earlier term', [{ ...acknowledged, term: 1 }]],
  ['what it heard before this election', [acknowledged, electedAgain]],
  [
    'a learner',
    [{ kind: 'membersChanged', since: 1, voters: [0, 2], outgoing: [], learners: [1] }, acknowledged],
  ],
])('a leader may not count %s', (_, steps) => {
  expect(brokenRules(...steps)).toEqual(['not-acknowledged']);
});
