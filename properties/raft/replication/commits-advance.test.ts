import { describe, expect, test } from 'vitest';
import { ObservedRun } from '../../observed-run.test-support.ts';
import type { GroupFacts } from '../../property.ts';
import { replicationAdvances } from './replication-advances.ts';

const elected = (repairing = false, groups?: readonly GroupFacts[]): ObservedRun =>
  new ObservedRun([replicationAdvances], 3, 1, undefined, groups)
    .restart(1, { term: 0, votedFor: null, terms: [], repairing })
    .elect(0, 1, 0, 0, [0, 1]);
const written = (run: ObservedRun): ObservedRun =>
  run.see(0, { kind: 'entryAppended', index: 1, term: 1, sum: 1, leading: true }).write(0, 1, 1);
const acknowledged = (run: ObservedRun): ObservedRun =>
  run.see(0, { kind: 'appendAnswered', follower: 1, term: 1, success: true, index: 1, boot: 2 });

function rulesAfterThreeRounds(run: ObservedRun): unknown[] {
  for (const round of [1, 2, 3]) run.see(0, { kind: 'roundSent', term: 1, round, asksForSleep: false });
  return run.end().findings.map(({ rule }) => rule);
}

test('a leader appends an entry of its term, and commits it once a quorum holds it', () => {
  expect(rulesAfterThreeRounds(elected())).toEqual(['no-own-entry']);
  expect(rulesAfterThreeRounds(acknowledged(written(elected())).fsync(0))).toEqual(['not-committed']);
  expect(rulesAfterThreeRounds(acknowledged(written(elected())).fsync(0).commit(0, 1, 1, true))).toEqual([]);
});

test('it may wait for its own disk, for a follower, and for the repair of one', () => {
  expect(rulesAfterThreeRounds(acknowledged(written(elected())))).toEqual([]);
  expect(rulesAfterThreeRounds(written(elected()).fsync(0))).toEqual([]);
  expect(rulesAfterThreeRounds(acknowledged(written(elected(true))).fsync(0))).toEqual([]);
});

test('a leader that shares its host may wait for the journal, although its own file is synced', () => {
  const run = elected(false, [{ id: 0, voters: [0, 1, 2] }]);
  expect(rulesAfterThreeRounds(acknowledged(written(run)).fsync(0))).toEqual([]);
});

describe('a follower that holds a committed entry', () => {
  const holds = () => acknowledged(written(elected())).fsync(0).commit(0, 1, 1, true);
  const answers = (run: ObservedRun, round: number): ObservedRun =>
    run
      .see(0, { kind: 'roundSent', term: 1, round, asksForSleep: false })
      .see(0, { kind: 'roundAnswered', follower: 1, term: 1, round });
  const rulesOf = (run: ObservedRun) => run.end().findings.map(({ rule }) => rule);

  test('must commit it with the next heartbeat', () => {
    expect(rulesOf(answers(answers(holds(), 1), 2))).toEqual(['commit-overlooked']);
    expect(rulesOf(answers(answers(holds(), 1).commit(1, 1, 1, false), 2))).toEqual([]);
  });

  test('need not if it has answered only earlier heartbeats, has restarted, or installs a snapshot', () => {
    const chunk = { kind: 'chunkSent', follower: 1, term: 1, index: 1, attempt: 1, offset: 0, size: 9 };
    const restarted = answers(holds(), 1).restart(1, { term: 1, votedFor: null, terms: [1] });
    expect(rulesOf(answers(answers(holds(), 1), 1))).toEqual([]);
    expect(rulesOf(answers(restarted, 2))).toEqual([]);
    expect(rulesOf(answers(answers(holds(), 1).see(0, chunk), 2))).toEqual([]);
  });
});

describe('a leader that refuses a request', () => {
  const refuses = (run: ObservedRun, code: string): ObservedRun =>
    run.see(0, { kind: 'refused', code, client: 3, attempt: 1 });
  const transferring = () => written(elected()).see(0, { kind: 'transferStarted', term: 1, target: 1 });
  const thrice = (run: ObservedRun) => [1, 2, 3].reduce((all) => refuses(all, 'TRANSFERRING'), run);
  const messageOf = (run: ObservedRun) => run.end().findings[0]?.message;

  test('must have entries that it has not applied, if it says so', () => {
    expect(messageOf(refuses(written(elected()).commit(0, 1, 1, true), 'UNCOMMITTED_FULL'))).toBeUndefined();
    expect(messageOf(refuses(written(elected()).apply(0, 1, 1), 'TOO_MANY_PROPOSALS'))).toBe(
      'n0, the leader of term 1, refused a request with TOO_MANY_PROPOSALS, although it had applied all of its entries.',
    );
  });

  test('must have a transfer of this term whose time is not over, if it says so', () => {
    expect(messageOf(thrice(transferring()))).toBeUndefined();
    expect(messageOf(thrice(transferring().wait(1_000_000).see(0, { kind: 'resumed' })))).toBeUndefined();
    expect(messageOf(thrice(transferring().wait(1_000_000)))).toContain('had to be given up');
    expect(messageOf(thrice(transferring().elect(0, 2, 1, 1, [0, 1])))).toContain('no transfer under way');
  });
});
