import { expect, test } from 'vitest';
import { DialQueue } from './dial-queue.ts';

test('four attempts for one address are under way at a time, and other addresses do not wait', () => {
  const queue = new DialQueue();
  const begun: string[] = [];
  const leave = [...'abcdefg'].map((name) => queue.enter('one', () => begun.push(name)));
  queue.enter('other', () => begun.push('x'));
  expect(begun.join('')).toBe('abcdx');
  for (const i of [4, 1, 1]) leave[i]!();
  expect(begun.join('')).toBe('abcdxf');
  leave[5]!();
  expect(begun.join('')).toBe('abcdxfg');
});
