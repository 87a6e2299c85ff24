import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { votersWait } from './voters-wait.ts';

const vote = { kind: 'voted', term: 2, candidate: 2 } as const;
const confirmed = (term = 1): ObservedRun =>
  new ObservedRun([votersWait]).see(1, { kind: 'leaderConfirmed', leader: 0, term });

test.each([vote, { ...vote, kind: 'preVoteGranted' } as const])('$kind must wait', (grant) => {
  expect(confirmed().see(1, grant).end().only()).toMatchObject({ rule: 'granted-early', about: { term: 2 } });
});

test('the wait begins again with a restart', () => {
  const restarted = (): ObservedRun =>
    confirmed().wait(1_000_000).restart(1, { term: 1, votedFor: null, terms: [] });
  expect(restarted().see(1, vote).end().violated).toEqual(['voters-wait']);
  expect(restarted().wait(150_000).see(1, vote).end().violated).toEqual([]);
});

test('a fast clock shortens the wait, within the bound of the drift', () => {
  expect(confirmed().wait(148_000).see(1, vote).end().violated).toEqual([]);
  expect(confirmed().wait(147_000).see(1, vote).end().violated).toEqual(['voters-wait']);
});

test('a vote need not wait in a transfer, or if the leader is of its own term', () => {
  const transfer = confirmed().see(2, { kind: 'campaigned', term: 2, pre: false, byTransfer: true });
  expect(transfer.see(1, vote).end().violated).toEqual([]);
  expect(confirmed(2).see(1, vote).end().violated).toEqual([]);
});
