import { expect, test, vi } from 'vitest';
import { processMs, usedMs } from './thread-time.ts';

test('the times are the real ones, also while a program has replaced the global process', () => {
  const before = [usedMs(), processMs()];
  vi.stubGlobal('process', {});
  let during;
  try {
    during = [usedMs(), processMs()];
  } finally {
    vi.unstubAllGlobals();
  }
  expect(during[0]).toBeGreaterThanOrEqual(before[0]!);
  expect(during[1]).toBeGreaterThanOrEqual(before[1]!);
});
