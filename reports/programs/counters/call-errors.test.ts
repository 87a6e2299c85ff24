import { expect, test } from 'vitest';
import { errorKey, usualError } from '../../result/counts/call-errors.ts';
import { addCounters, trimmed, type Counters } from '../../result/counts/counters.ts';

const seeds = Array.from({ length: 25 }, (_, i) => ({
  errors: {
    [errorKey('order', `Error: status 404 for /orders/c${i}`)]: 1,
    [errorKey('order', 'Error: status 500 for /orders/c1')]: 1,
    [errorKey('order', 'error: permission denied')]: 50,
  },
}));
const sumOf = (all: typeof seeds) =>
  all.reduce<Counters | undefined>((sum, one) => trimmed(addCounters(sum, one)), undefined);

test('errors with ids do not push out the most frequent error', () => {
  expect(usualError(sumOf(seeds))).toEqual({ name: 'order', error: 'error: permission denied' });
  expect(Object.values(sumOf(seeds)!['errors']!)).toEqual([25, 25, 1_250]);
});

test('the order of the seeds does not show', () => {
  expect(JSON.stringify(sumOf(seeds.toReversed()))).toBe(JSON.stringify(sumOf(seeds)));
});
