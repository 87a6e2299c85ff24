import { expect, test } from 'vitest';
import { differencesOf, isLoss } from './differences.ts';
import { differenceWords, fieldWords } from './value-words.ts';

const compare = (before: unknown, after: unknown) => differencesOf({ x: before }, { x: after });
const long = Array.from({ length: 50 }, (_, i) => `e${i}`);

test.each<[unknown, unknown, string, boolean]>([
  [1, 2, 'x 1 → 2', false],
  [2, 1, 'x 2 → 1', true],
  ['n1', null, 'x n1 → null', true],
  [['e1', 'e2', 'e3'], ['e1'], 'x [e1, e2, e3] → [e1]', true],
  [['a'], ['b', 'a'], 'x [a] → [b, a]', true],
  [long, [...long, 'new'], 'x […50 same] → […50 same, new]', false],
  [long, long.with(20, 'new'), 'x […20 same, e20, …29 same] → […20 same, new, …29 same]', true],
  [[3, 4], [3, 5], 'x[1] 4 → 5', false],
  [[{ id: 1, is: 'open' }], [{ id: 1, is: 'done' }], 'x[0].is open → done', true],
  [{ a: { b: 1, c: 1 } }, { a: { b: 1 } }, 'x.a.c 1 → (none)', true],
  [{}, { constructor: 1 }, 'x.constructor (none) → 1', false],
  [`${'a'.repeat(99)}b`, `${'a'.repeat(99)}c`, `x …${'a'.repeat(16)}b → …${'a'.repeat(16)}c`, false],
])('difference %#', (before, after, words, loses) => {
  const differences = compare(before, after);
  expect([differenceWords(differences), differences.some(isLoss)]).toEqual([words, loses]);
});

test('a loss stays among too many differences', () => {
  const table = (value: number) => Object.fromEntries(long.map((key) => [key, value]));
  expect(differenceWords(compare(table(1), { ...table(2), e49: 0 }))).toMatch(/x.e49 1 → 0, and 42 more$/);
});

test('the short fields of a message stay, wherever they stand', () => {
  expect(fieldWords({ padding: '.'.repeat(200), view: 3 }, 30)).toBe('view 3, padding …');
});
