import { describe, expect, test } from 'vitest';
import type { Observation } from '../../core/observe.ts';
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

describe('a recovery that finds other entries than the durable ones', () => {
  /** n0 holds entries 2 and 3 of term 1 durably. The others commit entries 2 to 4 of term 2. */
  const overtaken = (): ObservedRun => {
    const run = led().store([0], 2, 1).store([0], 3, 1).elect(1, 2, 1, 1, [1, 2]);
    for (const index of [2, 3, 4]) run.store([1, 2], index, 2);
    return run.commit(1, 4, 2, true);
  };
  const snapshot = { term: 2, votedFor: null, base: 4, baseTerm: 2, terms: [] };
  const oldLog = { term: 2, votedFor: null, terms: [1, 1, 1] };

  test('a snapshot that was only in the page cache may be gone after the next power cut', () => {
    expect(overtaken().restart(0, snapshot).restart(0, oldLog).findings).toEqual([]);
  });

  test('it must stay once the recovery is durable', () => {
    const { rule, about } = overtaken().restart(0, snapshot).ready(0).restart(0, oldLog).only();
    expect([rule, about]).toEqual(['lost-after-restart', { entry: 2 }]);
  });

  test('the entries that both logs share must stay', () => {
    const run = overtaken()
      .restart(0, snapshot)
      .restart(0, { ...oldLog, terms: [] });
    expect(run.only().message).toContain('Entry 1 (term 1) had been committed, and n0 held it durably');
  });

  test('what a boot syncs before its recovery says nothing about the log of the boot before', () => {
    const run = overtaken().restart(0, snapshot).see(0, { kind: 'crashed', power: true });
    expect(run.ready(0).restart(0, oldLog).findings).toEqual([]);
  });

  test('the new entries count for no quorum until they are durable', () => {
    const run = led().store([0], 2, 1).elect(1, 2, 1, 1, [1, 2]).store([1], 2, 2);
    run.restart(0, { ...oldLog, terms: [1, 2] });
    expect(run.commit(1, 2, 2, true).only().rule).toBe('no-durable-quorum');
  });
});

test('what a server acknowledged between two damages still counts for a quorum', () => {
  const damaged = (run: ObservedRun): ObservedRun =>
    run
      .see(1, { kind: 'damaged', file: 'log/1', from: 0, to: 1 })
      .restart(1, { term: 1, votedFor: 0, terms: [], repairing: true })
      .ready(1);
  const run = damaged(led()).store([1], 1, 1).store([0, 1], 2, 1);
  expect(damaged(run).commit(0, 2, 1, true).findings).toEqual([]);
});

test('a server that was the first to commit an entry only learns of that commit again after a restart', () => {
  const run = led().store([0, 1], 2, 1).commit(0, 2, 1, true);
  run.see(0, { kind: 'damaged', file: 'log/1', from: 0, to: 1 });
  run.restart(0, { term: 1, votedFor: 0, terms: [], repairing: true }).ready(0);
  run.store([0], 1, 1).see(0, { kind: 'rejoined', index: 1 });
  // Only n1 has entry 2 on disk now, so a new commit of that entry would be a violation.
  expect(run.append(0, 2, 1).commit(0, 2, 1).findings).toEqual([]);
});

describe('entries that a recovery finds only in the page cache', () => {
  const log = { term: 1, votedFor: 0, terms: [1, 1] };
  const folderSync = { kind: 'fsyncStarted', file: 'log' };
  const segmentSynced = { kind: 'fsynced', file: 'log/2', length: 64 };

  /** n1 recovers the committed entry 2, syncs its new segment and the folder, and then loses the entry. */
  function findingsAfter(...syncs: readonly Observation[]): readonly unknown[] {
    const run = led().store([0, 2], 2, 1).commit(0, 2, 1, true).append(1, 2, 1).write(1, 2, 1);
    run.restart(1, log).see(1, { kind: 'started' });
    for (const sync of syncs) run.see(1, sync);
    run.see(1, { kind: 'folderSynced', folder: 'log' });
    return run.restart(1, { ...log, terms: [1] }).findings.map(({ rule }) => rule);
  }

  test('must stay after a sync of the folder that began when the new segment was synced', () => {
    expect(findingsAfter(segmentSynced, folderSync)).toEqual(['lost-after-restart']);
  });

  test('may be lost after a sync of the folder that began earlier', () => {
    expect(findingsAfter(folderSync, segmentSynced)).toEqual([]);
  });
});
