import { expect, test } from 'vitest';
import type { Observation } from '../../core/observe.ts';
import { ObservedRun } from '../observed-run.test-support.ts';
import { readsConfirmed } from './reads-confirmed.ts';

const read = { kind: 'readArrived', reader: 3, mayUseLease: false };
const leasedRead = { ...read, mayUseLease: true };
const sent = { kind: 'roundSent', term: 2, round: 1, asksForSleep: false };
const answered = { kind: 'roundAnswered', follower: 1, term: 2, round: 1 };
const withLearner = { kind: 'membersChanged', since: 1, voters: [0, 2], outgoing: [], learners: [1] };

/** n0 leads, and answers a read after these steps. A number is a wait. */
function brokenRules(...steps: (Observation | number)[]): unknown[] {
  const run = new ObservedRun([readsConfirmed]).elect(0, 2, 0, 0, [0, 1]);
  for (const step of steps) {
    if (typeof step === 'number') run.wait(step);
    else run.see(0, step);
  }
  run.see(0, { kind: 'readAnswered', reader: 3 }).end();
  return run.findings.map(({ rule }) => rule);
}

test('only a heartbeat of this term that was sent after the read confirms it', () => {
  expect(brokenRules(read, sent, answered)).toEqual([]);
  expect(brokenRules(sent, read, answered)).toEqual(['no-quorum']);
  expect(brokenRules(read, sent, { ...answered, term: 1 })).toEqual(['no-quorum']);
});

test('a learner confirms nothing, unless it still was a voter', () => {
  expect(brokenRules(withLearner, read, sent, answered)).toEqual(['no-quorum']);
  expect(brokenRules(read, sent, answered, withLearner)).toEqual([]);
});

test('a lease counts from the sending of the heartbeat to the arrival of the read, and ends with a transfer', () => {
  expect(brokenRules(sent, answered, 100_000, leasedRead, 100_000)).toEqual([]);
  expect(brokenRules(sent, 100_000, answered, 100_000, leasedRead)).toEqual(['no-lease']);
  expect(brokenRules(sent, answered, { kind: 'transferStarted', term: 2, target: 1 }, leasedRead)).toEqual([
    'no-quorum',
  ]);
});

test('a former leader answers as a follower', () => {
  expect(brokenRules({ kind: 'steppedDown', term: 2, reason: 'higher-term', uncommitted: 0 }, read)).toEqual(
    [],
  );
});
