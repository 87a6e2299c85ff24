import { describe, expect, test } from 'vitest';
import { verdictOf, operation, verdict } from './sequence.test-support.ts';
import { unorderedQueue } from './unordered-queue.ts';

const enqueue = (value: unknown) => ({ f: 'enqueue', value });
const dequeue = { f: 'dequeue' };
const twoPut = [[enqueue(1), null] as const, [enqueue(2), null] as const];

describe('an unordered queue', () => {
  test('returns each element once, in any order', () => {
    expect(verdict(unorderedQueue, ...twoPut, [dequeue, 2], [dequeue, 1], [dequeue, null])).toBe('ok');
    expect(verdict(unorderedQueue, ...twoPut, [dequeue, 2], [dequeue, 2])).toBe('violation');
    expect(verdict(unorderedQueue, ...twoPut, [dequeue, 3])).toBe('violation');
    expect(verdict(unorderedQueue, [dequeue, 1], [enqueue(1), null])).toBe('violation');
  });

  test('cannot answer "empty" while it surely holds an element', () => {
    expect(verdict(unorderedQueue, ...twoPut, [dequeue, 2], [dequeue, null])).toBe('violation');
    const history = (emptyFrom: number) => [
      operation(0, 1, 5, enqueue('a'), null),
      operation(1, emptyFrom, 7, dequeue, null),
      operation(2, 8, 9, dequeue, 'a'),
    ];
    expect(verdictOf(unorderedQueue, history(4)).verdict).toBe('ok');
    expect(verdictOf(unorderedQueue, history(6)).verdict).toBe('violation');
  });

  test('may have lost any one element to a dequeue of unknown result', () => {
    expect(verdict(unorderedQueue, ...twoPut, [dequeue], [dequeue, 1], [dequeue, null])).toBe('ok');
    expect(verdict(unorderedQueue, ...twoPut, [dequeue], [dequeue, null])).toBe('violation');
  });
});
