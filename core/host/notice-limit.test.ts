import { expect, onTestFinished, test, vi } from 'vitest';
import { NoticeLimit } from './notice-limit.ts';

test('one host gets few lines a minute, others still get theirs, and the rest is counted', () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const limit = new NoticeLimit((line) => lines.push(line));
  for (let i = 0; i < 50; i += 1) limit.tell('a', `problem ${i}`, 'a:1');
  for (const port of [1, 2]) limit.tell('b', 'problem', `b:${port}`);
  vi.advanceTimersByTime(60_000);
  limit.tell('b', 'problem', 'b:3');
  expect(lines.slice(19)).toEqual([
    'problem 19 (from a:1)',
    'problem (from b:1)',
    'more connections were refused in the last minute: 31',
    'problem (from b:3)',
  ]);
});
