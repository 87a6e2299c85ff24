import { expect, test } from 'vitest';
import { committedDurable, processAlive } from '../index.ts';
import { ObservedRun } from '../observed-run.test-support.ts';

/** Entry 1 is durable on server 0. Server 1 has copied it into its journal, up to byte 500. */
function committedAfterSyncOf(file: string, length: number): ObservedRun {
  const run = new ObservedRun([committedDurable]).elect(0, 1, 0, 0, [0, 1]).store([0], 1, 1);
  run.append(1, 1, 1).write(1, 1, 1);
  run.see(1, { kind: 'journaled', file: 'log/1', end: 100, journal: 'journal/1', journalEnd: 500 });
  return run.see(1, { kind: 'fsynced', file, length }).commit(0, 1, 1, true);
}

test('an entry is durable when its copy in the journal is, or its own file', () => {
  expect(committedAfterSyncOf('journal/1', 500).findings).toEqual([]);
  expect(committedAfterSyncOf('log/1', 100).findings).toEqual([]);
});

test('an fsync of the journal that does not cover the copy does not count', () => {
  expect(committedAfterSyncOf('journal/1', 499).only()).toMatchObject({ rule: 'no-durable-quorum' });
  expect(committedAfterSyncOf('journal/2', 500).only()).toMatchObject({ rule: 'no-durable-quorum' });
});

test('a failed journal is no reason to stop if the disk refused nothing', () => {
  const run = new ObservedRun([processAlive]).see(1, { kind: 'journalFailed', code: 'EIO' });
  run.see(1, { kind: 'stopped', code: 'DISK_FAILED', message: 'EIO' });
  expect(run.only()).toMatchObject({ rule: 'stopped' });
});
