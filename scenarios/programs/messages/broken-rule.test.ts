/** Which rule of Raft a finding names (`properties/raft/from-messages/broken-rule.ts`). */
import { describe, expect, test } from 'vitest';
import { HeardRun } from './heard-run.test-support.ts';
import { detailOf } from '../../../properties/finding.ts';

/** `a` leads term 1, and has committed entry 1 with `b`. */
const committed = () =>
  new HeardRun()
    .elects('b', 'a', 1)
    .appends('a', 'b', 1, { entries: [[1, 'x']] }, true)
    .appends('a', 'b', 1, { after: [1, 1], commit: 1 }, true);

describe('a vote for a log that lacks an acknowledged entry', () => {
  const recovers = (entries: object[]) => committed().restart('b').note('b', 'raft.recovered', { entries });

  test.each([
    ['nothing has happened to the voter', committed, 'older-log'],
    ['the voter has restarted', () => committed().restart('b'), 'lost-entries'],
    ['it has recovered the entry', () => recovers([{ index: 1, term: 1, command: 'x' }]), 'older-log'],
    ['it has recovered an empty log', () => recovers([]), 'lost-entries'],
  ])('if %s', (_, before, rule) => {
    const run = before()
      .elects('b', 'c', 2)
      .appends('c', 'b', 2, { entries: [[2, 'y']] });
    expect(detailOf(run.finding, 'raft')?.raftRule).toBe(rule);
  });
});

describe('an entry that is applied, although no message announces its commit', () => {
  const second = { after: [1, 1] as [number, number], entries: [[1, 'y']] as [number, string][], commit: 1 };

  test.each([
    ['a', () => committed().appends('a', 'b', 1, second), 'early-commit'],
    [
      'a',
      () => committed().elects('b', 'a', 2, [2, 1]).appends('a', 'b', 2, second, true),
      'old-term-commit',
    ],
    ['a', () => committed().appends('a', 'b', 1, second, true), 'unknown'],
    ['b', () => committed().appends('a', 'b', 1, second), 'unknown'],
  ] as const)('by %s, case %#', (host, before, rule) => {
    const run = before()
      .note(host, 'raft.applied', { index: 2, term: 1, command: 'y' })
      .note('c', 'raft.applied', { index: 2, term: 3, command: 'z' });
    expect(detailOf(run.finding, 'raft')?.raftRule).toBe(rule);
  });
});

test('the message that broke a rule opens the finding', () => {
  const { finding } = committed()
    .elects('b', 'c', 2)
    .appends('c', 'b', 2, { entries: [[2, 'y']] });
  expect(finding.message).toMatch(
    /^b broke a rule of Raft when .*\. The consequence: c became leader of term 2/,
  );
});

test('two votes in one term', () => {
  const run = committed().votes('c', 'a', 2, [1, 1]).votes('c', 'b', 2, [1, 1]);
  expect(detailOf(run.finding, 'raft')?.raftRule).toBe('second-vote');
});
