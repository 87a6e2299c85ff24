import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { committedDurable } from './committed-durable.ts';

const led = (): ObservedRun =>
  new ObservedRun([committedDurable]).elect(0, 1, 0, 0, [0, 1]).store([0, 1, 2], 1, 1).commit(0, 1, 1, true);

test('the finding says that a follower held an entry durably and removed it, with the time of the removal', () => {
  const run = led().store([1, 0], 2, 1);
  run.see(1, { kind: 'logTruncated', from: 2, last: 2 });
  const removedAt = run.at;
  const [finding] = run.commit(0, 2, 1, true).findings;
  expect(finding?.message).toContain(
    "n1's up to 1, n2's up to 1. Entry 2 had been durable on n1 and was removed there.",
  );
  expect(finding?.evidence).toContainEqual({
    at: removedAt,
    node: 1,
    text: 'removed entry 2 from its log, durable until then',
    observation: { kind: 'logTruncated' },
  });
});

test('the finding says since when a follower lacks an entry that it removed in another version', () => {
  const run = led().store([1], 2, 1);
  run.see(1, { kind: 'termChanged', term: 2 }).see(1, { kind: 'logTruncated', from: 2, last: 2 });
  const removedAt = run.at;
  const [finding] = run.elect(0, 2, 1, 1, [0, 2]).store([0], 2, 2).commit(0, 2, 2, true).findings;
  expect(finding?.message).not.toContain('was removed there');
  expect(finding?.evidence).toContainEqual({
    at: removedAt,
    node: 1,
    text: 'was durable up to 1',
    observation: { kind: 'logTruncated' },
  });
});

test('the finding says since which recovery a disk lacks entries', () => {
  const run = led()
    .store([1], 2, 1)
    .restart(1, { term: 1, votedFor: 0, terms: [1] });
  const recoveredAt = run.at;
  const [finding] = run.store([0], 2, 1).commit(0, 2, 1, true).findings;
  expect(finding?.evidence).toContainEqual({
    at: recoveredAt,
    node: 1,
    text: 'was durable up to 1',
    observation: { kind: 'recovered' },
  });
});

test('the finding names a durable entry that was removed, even if it was written again', () => {
  const run = led().store([1], 2, 1);
  run.see(1, { kind: 'logTruncated', from: 2, last: 2 });
  const removedAt = run.at;
  const [finding] = run.append(1, 2, 1).write(1, 2, 1).store([0], 2, 1).commit(0, 2, 1, true).findings;
  expect(finding?.message).toContain('Entry 2 had been durable on n1 and was removed there.');
  expect(finding?.evidence).toContainEqual({
    at: removedAt,
    node: 1,
    text: 'removed entry 2 from its log, durable until then',
    observation: { kind: 'logTruncated' },
  });
});
