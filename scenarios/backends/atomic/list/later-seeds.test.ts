import { expect, test } from 'vitest';
import { batchAt, laterSeedsOf } from './later-seeds.ts';

test.each([
  ['after the first trial of each pair', 4, 2, 2, '0 1 later0 later1 2 3'],
  ['never before the first batch', 2, 0, 1, '0 later0 1'],
  ['first if no other trial is known', 0, 0, 1, 'later0'],
  ['nowhere if the search has ended by itself', 2, 1, 0, '0 1'],
])('the later routes come %s', (_, batches, wide, count, order) => {
  const seeds = laterSeedsOf(batches, wide, count);
  const all = Array.from({ length: batches + count }, (__, place) => batchAt(place, seeds));
  expect(all.map(({ isLater, index }) => `${isLater ? 'later' : ''}${index}`).join(' ')).toBe(order);
});
