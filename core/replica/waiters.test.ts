import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Waiters } from './waiters.ts';

const waiter = (index: number, term = 1) => ({ to: 5, attempt: index, index, term });

test('a waiter is returned once, when its entry is applied', () => {
  const waiters = new Waiters();
  waiters.add(waiter(3));
  waiters.add(waiter(5));
  expect([1, 2, 3, 4, 5, 6].map((index) => waiters.take(index)?.index)).toEqual([
    undefined,
    undefined,
    3,
    undefined,
    5,
    undefined,
  ]);
});

test('a waiter whose entry was skipped does not block later ones', () => {
  const waiters = new Waiters();
  for (const index of [2, 3]) waiters.add(waiter(index));
  expect(waiters.take(3)?.index).toBe(3);
  waiters.add(waiter(4));
  expect(waiters.take(5)).toBe(null);
  waiters.add(waiter(6));
  expect(waiters.take(6)?.index).toBe(6);
});

test('after a truncation waiters at later indexes remain', () => {
  const waiters = new Waiters();
  for (const index of [4, 6, 8]) waiters.add(waiter(index));
  waiters.add(waiter(5, 2));
  waiters.add(waiter(6, 2));
  expect(waiters.list().map(({ index, term }) => [index, term])).toEqual([
    [4, 1],
    [5, 2],
    [6, 2],
    [8, 1],
  ]);
});

test('waiters are returned by index, the lowest first', async () => {
  const step = fc.oneof(fc.record({ add: fc.integer({ min: 1, max: 9 }) }), fc.constant({ add: 0 }));
  await fc.assert(
    fc.property(fc.array(step), (steps) => {
      const waiters = new Waiters();
      const table = new Map<number, number>();
      let applied = 0;
      steps.forEach(({ add }, term) => {
        if (add > 0) {
          waiters.add(waiter(applied + add, term));
          table.set(applied + add, term);
        } else {
          applied += 1;
          expect(waiters.take(applied)?.term).toBe(table.get(applied));
          table.delete(applied);
        }
      });
      expect(waiters.list().map(({ index }) => index)).toEqual([...table.keys()].sort((a, b) => a - b));
    }),
  );
});
