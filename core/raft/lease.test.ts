import { expect, test } from 'vitest';
import { Lease } from './lease.ts';

test('a lease starts when the latest answered round was sent', () => {
  const lease = new Lease(0);
  for (let round = 1; round <= 3; round += 1) lease.sent(round, round * 10, 1_000);
  expect(lease.startOf(0)).toBe(-Infinity);
  expect(lease.startOf(2)).toBe(20);
  // Other members may have answered less. A forgotten round starts no lease.
  expect(lease.startOf(1)).toBe(-Infinity);
  expect(lease.startOf(3)).toBe(30);
});

test('a round that was sent too long ago starts no lease', () => {
  const lease = new Lease(0);
  lease.sent(1, 10, 100);
  lease.sent(2, 110, 100);
  expect(lease.startOf(1)).toBe(-Infinity);
  expect(lease.startOf(2)).toBe(110);
});

test('the next term of a leader begins without a lease', () => {
  const lease = new Lease(0);
  lease.sent(7, 10, 100);
  lease.hasTransferred = true;
  lease.end();
  expect([lease.startOf(7), lease.hasTransferred]).toEqual([-Infinity, false]);
});
