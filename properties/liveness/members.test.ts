import { expect, test } from 'vitest';
import type { Observation } from '../../core/observe.ts';
import { ObservedRun } from '../observed-run.test-support.ts';
import { progress } from './progress.ts';
import type { Property } from '../property.ts';

const timings = {
  heartbeatUs: 50_000,
  electionMinUs: 150_000,
  electionMaxUs: 300_000,
  preVoteUs: 100_000,
  checkQuorumUs: 300_000,
  snapshotRetryUs: 500_000,
};
const property: Property = {
  ...progress,
  watch: (context) => progress.watch({ ...context, traits: {}, timings }),
};

/** An observation of n1, seconds that pass, or anything else that happens. */
type Step = Observation | number | ((run: ObservedRun) => unknown);

/** The steps follow a healing, and n0 leads. The bound is 10 s. */
function rulesBroken(steps: readonly Step[]): unknown[] {
  const run = new ObservedRun([property]).elect(0, 1, 0, 0, [0, 1]);
  run.see(0, { kind: 'healed', phase: 'quorum', hosts: [0, 1, 3] });
  for (const step of steps) {
    if (typeof step === 'number') run.wait(step * 1_000_000);
    else if (typeof step === 'function') step(run);
    else run.see(1, step);
  }
  return run.end().findings.map(({ rule }) => rule);
}

const read = { kind: 'attemptArrived', client: 3, attempt: 1, type: 'read', patienceUs: 0, watched: null };
const answer = { kind: 'attemptAnswered', client: 3, attempt: 1, how: 'final', code: '', leader: null };
const waits = { ...answer, how: 'waits' };
const heartbeat = { kind: 'heartbeatArrived', leader: 0, term: 1 };
const applied = { kind: 'applied', index: 1, term: 1, session: 7, number: 2 };

function inOneEvent(...observations: Observation[]): Step {
  return ({ watchers, at }) =>
    observations.forEach((o) => watchers.observe(o, { at, node: 1, group: 0, boot: 1, seq: at }));
}
function learners(...hosts: number[]): Step {
  return (run) =>
    run.see(0, { kind: 'membersChanged', since: 1, voters: [0], outgoing: [], learners: hosts });
}
const commit: Step = (run) => run.append(0, 1, 1).commit(0, 1, 1, true).see(0, applied);
const write = inOneEvent({ ...read, type: 'write' }, { kind: 'entryAppended', index: 1, term: 1, sum: 1 });
const granted = { kind: 'answeredLate', index: 3, session: 7, number: 2 };
const poll = { ...read, watched: { prefix: 'a' } };
const repairs: Step = (run) => run.restart(1, { term: 1, votedFor: 0, terms: [], repairing: true });
const change = (key: string): Observation => ({ kind: 'keyChanged', key });
const noLeader = inOneEvent(read, { ...answer, how: 'declined', code: 'NOT_LEADER', leader: -1 });
const busy = inOneEvent(heartbeat, read, { ...answer, how: 'declined', code: 'TOO_MANY_READS' });
const busyForSixSeconds = [busy, 3, busy, 3, busy];

test.each<[string, string, Step[]]>([
  ['a read without a response', 'silent-member', [read, 11]],
  ['a learner that is silent', 'silent-member', [learners(1), read, 11]],
  ['an applied write without a response', 'silent-member', [write, applied, 1]],
  ['a waiter that is not told of its lock', 'silent-member', [write, applied, waits, granted, 1]],
  ['a watch that is not told of a change', 'silent-member', [poll, waits, change('ab'), 1]],
  ['a repair without end', 'not-repaired', [repairs, 11]],
  ['a follower that names no leader', 'wrong-leader-named', [heartbeat, noLeader]],
  ['a follower that stays busy', 'refuses-all-reads', [...busyForSixSeconds, ...busyForSixSeconds]],
  ['a late member that applies nothing', 'not-applied', [learners(), commit, 5, learners(1), heartbeat, 11]],
])('reports %s', (_what, rule, steps) => {
  expect(rulesBroken(steps)).toEqual([rule]);
});

test.each<[string, Step[]]>([
  [
    "a write whose entry is not applied, though the replica's own command before it is",
    [
      inOneEvent(
        { ...read, type: 'write' },
        ...[1, 2].map((index) => ({ kind: 'entryAppended', index, term: 1 })),
      ),
      { ...applied, session: 0, number: 0 },
      1,
    ],
  ],
  ['a slow response', [read, 9, answer, 11]],
  ['a repair that ends', [repairs, 9, { kind: 'rejoined', index: 0 }, 11]],
  ['silence of a removed server', [read, learners(), 11]],
  ['silence after a crash', [read, { kind: 'crashed', power: false }, 11]],
  ['a change of members that may take longer', [{ ...read, type: 'change', patienceUs: 3_000_000 }, 12]],
  ['a write whose entry has left the log', [write, { kind: 'logTruncated', from: 1, last: 1 }, 11]],
  ['a long wait for a lock', [write, applied, waits, 30, heartbeat, granted, answer, 1]],
  ['a wait that a newer attempt took over', [write, applied, waits, { ...applied, index: 2 }, granted, 1]],
  ['a watch of other keys', [poll, waits, change('b'), 11]],
  ['naming no leader long after a heartbeat', [heartbeat, 1, noLeader]],
  ['naming no leader in a new term', [heartbeat, { kind: 'termChanged', term: 2 }, noLeader]],
  ['a busy follower that serves some reads', [...busyForSixSeconds, read, answer, ...busyForSixSeconds]],
  ['a follower that applies in time', [commit, 1, heartbeat, 9, applied, 11]],
  ['a member that has just joined', [learners(), commit, 1, heartbeat, 9, learners(1), heartbeat, 9]],
])('accepts %s', (_what, steps) => {
  expect(rulesBroken(steps)).toEqual([]);
});
