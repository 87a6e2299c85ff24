import { expect, test } from 'vitest';
import type { Change } from '../../core/host/index.ts';
import { mistakesOfWatch } from './watch-check.ts';
import type { CompletedCall } from './watch-check.ts';

const calls: readonly CompletedCall[] = [
  { op: { f: 'put', key: 'a', value: 1 }, outcome: 'ok', value: { version: 3 }, place: 3 },
  { op: { f: 'put', key: 'a', value: 2 }, outcome: 'info', value: null, place: 0 },
  { op: { f: 'get', key: 'a' }, outcome: 'ok', value: { value: 2, version: 4 }, place: 4 },
  { op: { f: 'put', key: 'a', value: 3 }, outcome: 'fail', value: null, place: 0 },
  { op: { f: 'delete', key: 'a' }, outcome: 'ok', value: { existed: true }, place: 6 },
];
const put = (index: number, value: number): Change => ({ type: 'put', index, key: 'a', value });
const deleted: Change = { type: 'delete', index: 6, key: 'a' };

test.each<[string, Change[], string[]]>([
  ['is complete', [put(3, 1), put(4, 2), deleted], []],
  ['misses an acknowledged write', [put(3, 1), put(4, 2)], ['missing: 6 delete a']],
  ['misses a write that was only read', [put(3, 1), deleted], ['missing: 4 put a 2']],
  ['repeats', [put(3, 1), put(3, 1), put(4, 2), deleted], ['repeated or out of order: 3 put a 1']],
  ['has a write that failed', [put(3, 1), put(4, 2), put(5, 3), deleted], ['nobody wrote: 5 put a 3']],
])('a watch that %s', (_, changes, mistakes) => {
  expect(mistakesOfWatch(changes, calls)).toEqual(mistakes);
});
