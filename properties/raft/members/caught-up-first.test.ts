import { expect, test } from 'vitest';
import { ObservedRun } from '../../observed-run.test-support.ts';
import { caughtUpFirst } from './caught-up-first.ts';

const entry = { kind: 'entryAppended', term: 1, sum: 0, entry: 'configuration', leading: true } as const;

/** n0 leads, and has made n2 a learner in entry 5. The logs of n1 and n2 end at `end`. */
function group(end: number): ObservedRun {
  return new ObservedRun([caughtUpFirst])
    .see(0, { ...entry, index: 5 })
    .see(0, { kind: 'membersChanged', since: 5, voters: [0, 1], outgoing: [], learners: [2] })
    .append(1, end, 1)
    .append(2, end, 1);
}

test('a learner votes only when it has the entry that made it a learner', () => {
  const promoted = (end: number): ObservedRun =>
    group(end)
      .see(0, { ...entry, index: 6 })
      .see(0, { kind: 'membersChanged', since: 6, voters: [0, 1, 2], outgoing: [0, 1], learners: [] });
  expect(promoted(5).findings).toEqual([]);
  expect(promoted(4).only()).toMatchObject({ rule: 'promoted-early', about: { entry: 5 } });
});

test('the target of a transfer needs the log as it was at the first transfer of the term', () => {
  const started = { kind: 'transferStarted', term: 1, target: 1 } as const;
  const campaigned = (end: number): ObservedRun =>
    group(end)
      .see(0, started)
      .see(0, { ...entry, index: 6 })
      .see(0, started)
      .see(1, { kind: 'campaigned', term: 2, pre: false, byTransfer: true });
  expect(campaigned(5).findings).toEqual([]);
  expect(campaigned(4).only()).toMatchObject({ rule: 'handed-over-early', about: { entry: 5 } });
});
