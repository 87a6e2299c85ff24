import { expect, onTestFinished, test, vi } from 'vitest';
import { Batching } from './batching.ts';

function batching() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const wake = vi.fn();
  return { one: new Batching(wake), wake };
}

test('a lone client never waits', () => {
  const { one } = batching();
  expect([one.isDue(1, 0), one.isDue(1, 0)]).toEqual([true, true]);
});

test('a command waits for those on their way, and for the next ones of their clients', () => {
  const { one } = batching();
  one.isDue(3, 0);
  vi.advanceTimersByTime(2);
  expect([one.isDue(1, 3), one.isDue(3, 0), one.isDue(4, 0)]).toEqual([false, false, true]);
});

test.each([
  [0, 2],
  [3, 8],
])('with %i uncommitted entries, it waits at most %i ms more', (uncommitted, ms) => {
  const { one, wake } = batching();
  one.isDue(3, 0);
  vi.advanceTimersByTime(2);
  expect([one.isDue(1, 3), one.isDue(1, uncommitted)]).toEqual([false, false]);
  vi.advanceTimersByTime(ms);
  expect([wake.mock.calls.length, one.isDue(1, uncommitted)]).toEqual([1, true]);
});
