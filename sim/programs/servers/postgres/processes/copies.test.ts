import { expect, test } from 'vitest';
import { Copies } from './copies.ts';

test('memory is reused once it is free, and never by two copies', () => {
  const copies = new Copies();
  const first = copies.of(Uint8Array.of(1, 2, 3));
  copies.free(first);
  copies.free(first);
  const [second, third] = [copies.of(Uint8Array.of(4, 5)), copies.of(Uint8Array.of(6))];
  expect(second.buffer).toBe(first.buffer);
  expect([[...second], [...third]]).toEqual([[4, 5], [6]]);
});
