import { describe, expect, test } from 'vitest';
import { verdictOf, operation, verdict } from './collections/sequence.test-support.ts';
import { transactions } from './transactions.ts';

const txn = (...ops: readonly unknown[]) => ({ f: 'txn', ops });
const write = txn(['w', 'x', 1], ['w', 'y', 1]);
const read = txn(['r', 'x', null], ['r', 'y', null]);
const found = (x: number | null, y: number | null) => [
  ['r', 'x', x],
  ['r', 'y', y],
];

describe('transactions', () => {
  test('take effect as a whole', () => {
    const history = (x: number | null, y: number | null) => [
      operation(0, 1, 9, write, write.ops),
      operation(1, 2, 8, read, found(x, y)),
    ];
    expect(verdictOf(transactions, history(null, null)).verdict).toBe('ok');
    expect(verdictOf(transactions, history(1, 1)).verdict).toBe('ok');
    expect(verdictOf(transactions, history(1, null)).verdict).toBe('violation');
  });

  test('read their own writes, and those of earlier transactions', () => {
    const own = txn(['w', 'x', 2], ['r', 'x', null]);
    const answer = (x: number) => [
      ['w', 'x', 2],
      ['r', 'x', x],
    ];
    expect(verdict(transactions, [write, null], [own, answer(2)], [read, found(2, 1)])).toBe('ok');
    expect(verdict(transactions, [write, null], [own, answer(1)])).toBe('violation');
    expect(verdict(transactions, [write, null], [read, found(null, null)])).toBe('violation');
  });

  test('do not lose one of two writes whose transactions read the same state', () => {
    const add = (n: number) => txn(['r', 'n', null], ['w', 'n', n]);
    const answer = (before: number | null, n: number) => [
      ['r', 'n', before],
      ['w', 'n', n],
    ];
    expect(verdict(transactions, [add(1), answer(null, 1)], [add(2), answer(1, 2)])).toBe('ok');
    const together = [
      operation(0, 1, 9, add(1), answer(null, 1)),
      operation(1, 2, 8, add(2), answer(null, 2)),
    ];
    expect(verdictOf(transactions, together)).toMatchObject({
      verdict: 'violation',
      message: expect.stringContaining('txn n → null, n = ') as string,
    });
  });

  test('are lists of reads and writes', () => {
    expect(() => verdict(transactions, [txn(['append', 'x', 1]), null])).toThrow('the checker `isolation()`');
    expect(() => verdict(transactions, [txn(['add', 'x', 1]), null])).toThrow(
      "The steps, `ops`, are a list of ['r', key, null] and ['w', key, value].",
    );
  });
});
