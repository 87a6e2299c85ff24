import { expect, test } from 'vitest';
import { nearestEdge } from './bisect.ts';
import { countOf, isProved } from './evidence.ts';
import type { ExperimentRun } from './experiment-runner.ts';

const experiment = (verdict: ExperimentRun['verdict']) => ({ verdict }) as ExperimentRun;

test.each([
  [[8, 8], [0, 8], true],
  [[4, 8], [0, 3], true],
  [[8, 8], [1, 8], true],
  // One run that holds proves little.
  [[8, 8], [0, 1], false],
  [[2, 2], [0, 8], false],
  [[3, 8], [0, 8], false],
  [[8, 8], [1, 7], false],
])('%j inside and %j outside: %s', ([failed, runs], outside, isProof) => {
  const evidence = {
    inside: { failed: failed!, runs: runs! },
    outside: { failed: outside[0]!, runs: outside[1]! },
  };
  expect(isProved(evidence)).toBe(isProof);
});

test('a void run does not count, and a run counts once', () => {
  const held = experiment('held');
  expect(countOf([experiment('failed'), experiment('void'), held, held])).toEqual({ failed: 1, runs: 2 });
});

test('the nearest edge is found in both directions, also if there is another window beyond it', () => {
  const probe = (n: number) => experiment((n >= 8 && n <= 15) || n > 30 ? 'failed' : 'held');
  expect(nearestEdge(10, 40, probe)).toMatchObject({ inside: 15, outside: 16 });
  expect(nearestEdge(10, 0, probe)).toMatchObject({ inside: 8, outside: 7 });
  expect(nearestEdge(32, 40, probe)).toBeNull();
});
