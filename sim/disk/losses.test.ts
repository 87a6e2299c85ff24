import { expect, test } from 'vitest';
import { lossesBetween, type DiskContents } from './losses.ts';

function disk(entries: Record<string, readonly [id: number, text?: string]>): DiskContents {
  return new Map(
    Object.entries(entries).map(([path, [id, text]]) => [
      path,
      { id, bytes: text === undefined ? null : new TextEncoder().encode(text) },
    ]),
  );
}

test('a lost folder stands for its files, and a file that stays is no loss', () => {
  const before = disk({ data: [1], 'data/log': [2, 'a'], kept: [3, 'b'] });
  expect(lossesBetween(before, disk({ kept: [3, 'b'] }))).toEqual([{ path: '/data', how: 'removed' }]);
});

test('a lost rename brings back both files', () => {
  expect(lossesBetween(disk({ state: [2, 'new'] }), disk({ state: [1, 'old'], tmp: [2, 'new'] }))).toEqual([
    { path: '/state', how: 'replaced' },
    { path: '/tmp', how: 'restored' },
  ]);
});

test('an earlier file that comes back without its end is torn, and its folder is not blamed', () => {
  const torn = { id: 1, bytes: new Uint8Array(1), lostEnd: { bytes: 2, isTorn: true } };
  expect(lossesBetween(disk({ state: [2, 'new'] }), new Map([['state', torn]]))).toEqual([
    { path: '/state', how: 'shortened', bytes: 2, isTorn: true, isEarlier: true },
  ]);
});

test('a lost end differs from a lost overwrite or truncation', () => {
  const before = disk({ log: [1, 'abcd'], term: [2, '8'], cut: [3, 'a'] });
  expect(lossesBetween(before, disk({ log: [1, 'a'], term: [2, '7'], cut: [3, 'ab'] }))).toEqual([
    { path: '/log', how: 'shortened', bytes: 3 },
    { path: '/term', how: 'reverted' },
    { path: '/cut', how: 'reverted' },
  ]);
});
