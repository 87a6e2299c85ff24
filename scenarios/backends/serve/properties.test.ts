import { expect, test } from 'vitest';
import { ObservedRun } from '../../../properties/observed-run.test-support.ts';
import {
  failedWritesUnseen,
  fencesInOrder,
  noFalseAlarms,
  watchesWithoutGaps,
  writesAtMostOnce,
} from './properties.ts';

const note = (name: string, fields: { [name: string]: unknown }) => ({ name, fields });
const acquired = (token: number) => note('acquired', { token });
const fenced = (token: number, version: number) => note('fenced', { token, version });
const written = (index: number) => note('written', { index, key: 'k', value: index });
const watched = (after: number, index: number, value: number | null = index) =>
  note('watched', { after, index, key: 'k', value });
const failed = (value: number) => note('failed', { value });

test.each([
  ['a late response to an earlier holder', [acquired(1), acquired(5), fenced(5, 6), fenced(1, 2)], []],
  ['the same token twice', [acquired(5), acquired(5)], ['token-not-greater']],
  ['a write with a stale token', [fenced(5, 6), fenced(1, 7)], ['stale-write']],
  ['a stale write whose response comes first', [fenced(1, 7), fenced(5, 6)], ['stale-write']],
  [
    'two watches, one from a later listing',
    [written(2), watched(0, 2), watched(2, 7), watched(4, 7), failed(3)],
    [],
  ],
  ['a missed write', [written(2), watched(0, 4)], ['gap']],
  ['a missed write whose response comes late', [watched(0, 4), written(2)], ['gap']],
  ['a change that only another watch saw', [watched(0, 2), watched(0, 4)], ['gap']],
  ['a repeated change', [watched(0, 2), watched(2, 2)], ['out-of-order']],
  ['another value', [written(2), watched(0, 2, 9)], ['other-change']],
  ['a failed write that is seen later', [failed(2), watched(0, 2)], ['seen']],
  ['a failed write that was seen before', [watched(0, 2), failed(2)], ['seen']],
  ['a write that is applied again', [watched(0, 2, 5), written(5)], ['twice']],
  ['two deletions', [watched(0, 2, null), watched(2, 3, null)], []],
])('%s', (_, notes, rules) => {
  const run = new ObservedRun([fencesInOrder, watchesWithoutGaps, failedWritesUnseen, writesAtMostOnce]);
  notes.forEach((one, number) => run.see(3, { kind: 'recorded', ...one, number, program: 0 }));
  expect(run.end().findings.map(({ rule }) => rule)).toEqual(rules);
});

test.each([
  ['stopped: THREW: Error: invariant broken', true],
  ['error FOLDER_DAMAGED  /data has lost the log of this replica.', true],
  ['LOG_CORRUPT: record 7 is damaged', true],
  ['replica 1 sent what is no message of the protocol', true],
  ['stopped: FOLDER_UNUSABLE: /data cannot be created, read or written (ENOSPC).', false],
  ['quorum lost: this replica has known no leader', false],
])('the line "%s" is an alarm: %s', (text, isAlarm) => {
  const run = new ObservedRun([noFalseAlarms]).see(0, { kind: 'printed', level: 'error', text });
  expect(run.violated).toEqual(isAlarm ? ['no-false-alarms'] : []);
});
