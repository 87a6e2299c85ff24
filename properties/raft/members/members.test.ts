/** Properties that count a quorum count the members that are in force. */
import { expect, test } from 'vitest';
import { ObservedRun } from '../../observed-run.test-support.ts';
import { committedDurable } from '../committed-durable.ts';
import { electionSafety } from '../election-safety.ts';

/** Server 0 sees a change from 0, 1, 2 to 2, 3, 4. */
const joint = {
  kind: 'membersChanged',
  since: 1,
  voters: [2, 3, 4],
  outgoing: [0, 1, 2],
  learners: [],
} as const;

test('during a change, an entry must be durable on a majority of the old and of the new voters', () => {
  const run = (): ObservedRun =>
    new ObservedRun([committedDurable], 5).elect(0, 1, 0, 0, [0, 1, 2]).see(0, joint);
  expect(run().store([0, 2, 3], 1, 1).commit(0, 1, 1, true).findings).toEqual([]);
  const [finding] = run().store([0, 1, 2], 1, 1).commit(0, 1, 1, true).findings;
  expect(finding?.message).toContain('2 of 3, and 2 of 3 are needed');
});

test('a leader needs the votes of both halves', () => {
  const vote = (run: ObservedRun, voter: number): ObservedRun =>
    run.see(voter, { kind: 'voted', term: 1, candidate: 0 });
  const elected = { kind: 'leaderElected', term: 1, lastIndex: 1, lastTerm: 0 } as const;
  const run = (voters: readonly number[]): ObservedRun =>
    voters.reduce(vote, new ObservedRun([electionSafety], 5).see(0, joint)).see(0, elected);
  expect(run([0, 2, 3]).findings).toEqual([]);
  expect(run([0, 1, 2]).only()).toMatchObject({ rule: 'no-majority' });
});
