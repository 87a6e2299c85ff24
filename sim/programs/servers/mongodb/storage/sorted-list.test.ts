import { expect, test } from 'vitest';
import { SortedList } from './sorted-list.ts';

const COUNT = 2_000;
const numbers = Array.from({ length: COUNT }, (_, i) => i);

function filled(): SortedList<number> {
  const list = new SortedList<number>((a, b) => a - b);
  for (const i of numbers) list.add((i * 777) % COUNT);
  return list;
}

test('it keeps its order over many blocks, also when some become empty', () => {
  const list = filled();
  const isKept = (i: number): boolean => i < 100 || (i > 900 && i < 1_500);
  for (const i of numbers) if (!isKept(i)) list.remove(i);
  expect([...list.beyond(-1, 1)]).toEqual(numbers.filter(isKept));
  expect([...list.beyond(COUNT, -1)]).toEqual(numbers.filter(isKept).reverse());
  expect([...list.beyond(1_497, 1), ...list.beyond(2, -1)]).toEqual([1_498, 1_499, 1, 0]);
});

test.each([1, -1] as const)('a walk in direction %i misses nothing while the list changes', (step) => {
  const list = filled();
  const seen: number[] = [];
  for (const i of list.beyond(step === 1 ? -1 : COUNT, step)) {
    seen.push(i);
    if (i % 3 === 0) list.remove(i);
    if (i % 2 === 0) list.add(i - step / 2);
  }
  expect(seen).toEqual(step === 1 ? numbers : [...numbers].reverse());
});
