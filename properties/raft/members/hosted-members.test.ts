import { expect, test } from 'vitest';
import { ObservedRun } from '../../observed-run.test-support.ts';
import { hostedMembers } from './hosted-members.ts';

const added = (isAdded: boolean, shares = true) => ({ kind: 'memberAdded', shares, isAdded });
const removed = (isRemoved: boolean) => ({ kind: 'memberRemoved', shares: true, isRemoved });
const passedOn = { kind: 'attemptPassedOn', client: 3, attempt: 1 };
const refused = (attempt: number) => ({ kind: 'refused', code: 'WRONG_GROUP', client: 3, attempt });
const campaigned = { kind: 'campaigned', term: 1, pre: true, byTransfer: false };

test.each([
  [
    [],
    [refused(1), added(true), added(false), passedOn, campaigned, removed(true), refused(2), added(false)],
  ],
  [[], [added(false, false), removed(false)]],
  [['wrong-addition'], [added(true), removed(true), added(true)]],
  [['wrong-addition'], [added(false)]],
  [['wrong-removal'], [added(true), removed(false)]],
  [['wrong-refusal'], [added(true), refused(1)]],
  [['wrong-refusal'], [added(true), passedOn, removed(true), refused(1)]],
  [['removed-member-runs'], [added(true), removed(true), campaigned]],
])('violates %j: history %#', (rules, observations) => {
  const run = new ObservedRun([hostedMembers]);
  for (const observation of observations) run.see(0, observation);
  expect(run.findings.map(({ rule }) => rule)).toEqual(rules);
});
