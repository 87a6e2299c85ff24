/** A history's page shows the same few operations, however long the history is. */
import { expect, test } from 'vitest';
import type { Operation } from '../../../properties/history/history.ts';
import { checkLinearizable } from '../../../properties/history/linearizability/check.ts';
import { cell } from '../recording/cell.test-support.ts';
import type { CellOp, CellValue } from '../recording/cell.test-support.ts';
import { historyViolation } from './history-violation.ts';

const operation = (id: number, op: CellOp, value: CellValue): Operation<CellOp, CellValue> => ({
  id,
  process: id % 5,
  op,
  value,
  place: 0,
  outcome: 'ok',
  invokedAt: 2 * id,
  completedAt: 2 * id + 1,
});

/** Writes one after the other on two keys, then a read of x that finds an early value, then more writes. */
function staleAfter(count: number) {
  const writes = (from: number, to: number) =>
    Array.from({ length: to - from }, (_, i) =>
      operation(from + i, { f: 'write', key: (from + i) % 2 === 0 ? 'x' : 'y', value: from + i }, null),
    );
  const history = [
    ...writes(0, count),
    operation(count, { f: 'read', key: 'x' }, 2),
    ...writes(count + 1, count + 21),
  ];
  const result = checkLinearizable(cell, history);
  if (result.verdict !== 'violation') throw new Error('expected a violation');
  return historyViolation(cell, history, result);
}

test('the operations on the same key that were asked last before it, and a few after it', () => {
  const shown = staleAfter(10_000);
  expect(shown).toMatchObject({ key: 'x', possible: ['9998'], odd: { id: 10_000, place: 0 } });
  expect(shown.around.map(({ id }) => id)).toEqual([
    ...Array.from({ length: 36 }, (_, i) => 9_930 + 2 * i),
    ...[10_002, 10_004, 10_006, 10_008],
  ]);
  expect(shown.leftOut).toEqual({ before: 4_965, after: 6 });
  expect(shown.around.find(({ id }) => id === 9_998)).toMatchObject({ place: 5_000, state: '9998' });
});

test('the smallest history, which is not linearizable by itself, as a file too', () => {
  const { smallest, smallestSize, smallestText } = staleAfter(20);
  expect(smallestSize).toBe(smallest.length);
  expect(smallest.map(({ text }) => text).at(-1)).toBe('{"f":"read","key":"x"} → 2');
  expect(smallestText!.split('\n')).toHaveLength(smallestSize + 2);
});

test('what failed, and what nobody knows the end of, says so', () => {
  const write: CellOp = { f: 'write', key: 'x', value: 1 };
  const history: Operation<CellOp, CellValue>[] = [
    { ...operation(0, write, null), outcome: 'fail', value: undefined },
    { ...operation(1, write, null), outcome: 'info', value: undefined, completedAt: Infinity },
    operation(2, { f: 'read', key: 'x' }, 7),
  ];
  const result = checkLinearizable(cell, history);
  if (result.verdict !== 'violation') throw new Error('expected a violation');
  const events = historyViolation(cell, history, result).around.map(({ text, toUs }) => [text, toUs]);
  expect(events).toEqual([
    ['{"f":"write","key":"x","value":1} → failed', 1],
    ['{"f":"write","key":"x","value":1} → unknown', -1],
    ['{"f":"read","key":"x"} → 7', 5],
  ]);
});
