import { expect, test } from 'vitest';
import type { CoverageGoal } from '../engine/author/coverage-goal.ts';
import { scenario } from '../engine/author/define.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { replica } from '../replica/replica-system.ts';

test('51 servers that lose one message in fifty elect a leader within 2 s', () => {
  let firstAt = Infinity;
  const firstLeader: CoverageGoal = {
    name: 'first-leader',
    sentence: 'A leader was elected.',
    watch: () => ({ on: { leaderElected: (_, { at }) => void (firstAt = Math.min(firstAt, at)) } }),
  };
  const group = scenario({
    name: 'test/fifty-one',
    nodes: 51,
    durationMs: 2_000,
    process: replica(),
    network: { lossPpm: 20_000 },
    properties: [],
    coverageGoals: [firstLeader],
  });
  const seeds = Array.from({ length: 100 }, (_, i) => i + 1);
  const late = seeds.filter((seed) => {
    firstAt = Infinity;
    runSeed(group, seed);
    return firstAt > 2_000_000;
  });
  expect(late.length).toBeLessThanOrEqual(1);
});
