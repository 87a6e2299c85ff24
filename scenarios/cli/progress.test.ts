import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Outlet } from '../engine/output/outlet.ts';
import { Progress } from './progress.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function logged(timeLimitMs?: number, isLarge = false): { progress: Progress; lines: string[] } {
  const lines: string[] = [];
  const outlet = Object.assign(new Outlet(false, true, true), {
    say: (said: readonly string[]) => lines.push(...said),
  });
  return {
    progress: new Progress(outlet, [{ name: 'payments', traits: { isLarge } }], 100, timeLimitMs),
    lines,
  };
}

test('a log that is no terminal gets a line a minute, with the pace and the time that is left', () => {
  const { progress, lines } = logged();
  vi.advanceTimersByTime(59_000);
  expect(lines).toEqual([]);
  vi.advanceTimersByTime(1_000);
  for (let seed = 0; seed < 5; seed += 1) progress.seedDone(0, false);
  vi.advanceTimersByTime(60_000);
  progress.end();
  expect(lines).toEqual([
    '  … 0/100 runs, now payments · first seed · no violation',
    '  … 5/100 runs, now payments · 2.5 seeds/min · 38 min left · no violation',
  ]);
});

test('a time limit bounds the time that is left', () => {
  const { progress, lines } = logged(100_000);
  progress.seedDone(0, true);
  vi.advanceTimersByTime(60_000);
  progress.end();
  expect(lines).toEqual(['  … 1/100 runs, now payments · 1.0 seeds/min · 40 s left · 1 violation']);
});

test('seeds of programs differ too much for an estimate', () => {
  const { progress, lines } = logged(undefined, true);
  progress.seedDone(0, false);
  vi.advanceTimersByTime(60_000);
  progress.end();
  expect(lines).toEqual(['  … 1/100 runs, now payments · 1.0 seeds/min · no violation']);
});
