import { expect, test } from 'vitest';
import { formatShrinkBudget } from './printer.ts';

test('the time for shrinking is printed apart from the time for finding the cause', () => {
  const line = (totalCpuMs: number, experiments?: number) =>
    formatShrinkBudget({ cpuMs: 10_000, totalCpuMs, experiments });
  expect(line(40_000)).toMatch(/run \(up to 10 s of CPU time\), then for its cause \(up to 40 s in all;/);
  expect(line(40_000, 5)).toContain('(5 experiments for each finding, up to 40 s in all;');
  expect(line(40_000, 0)).toBe(
    'Looking for the smallest failing run (up to 10 s of CPU time; --no-shrink skips this)',
  );
});
