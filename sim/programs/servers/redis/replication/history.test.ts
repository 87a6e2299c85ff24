import { expect, test } from 'vitest';
import { History } from './history.ts';

test('a replica goes on where it was, as long as the backlog goes back that far', () => {
  const history = new History('a');
  expect(history.since(history.id, 1)).toBeNull();
  history.keep();
  history.append('abcde', 3);
  expect([history.keptFrom, history.kept]).toEqual([3, 3]);
  expect([2, 3, 5, 6, 7].map((offset) => history.since(history.id, offset))).toEqual([
    null,
    'cde',
    'e',
    '',
    null,
  ]);
  history.append('fgh', 3);
  expect([5, 6, 9].map((offset) => history.since(history.id, offset))).toEqual([null, 'fgh', '']);
});

test('a new master knows the old history up to the offset at which it took over', () => {
  const history = new History('a');
  history.keep();
  history.append('abc', 10);
  const old = history.id;
  history.branch();
  history.append('d', 10);
  expect(history.since(old, 4)).toBe('d');
  // The old master went on by itself.
  expect(history.since(old, 5)).toBeNull();
  expect(history.since('other', 4)).toBeNull();
});
