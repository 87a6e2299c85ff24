import { expect, test } from 'vitest';
import { runSeed } from '../engine/run/run-seed.ts';
import { manyGroups } from '../catalogue/many.ts';
import { plant } from './bug.ts';
import { sleepsBehind, sleepsThroughLossOfHost } from './sleeping.ts';

test.each([
  [sleepsThroughLossOfHost, 2],
  [sleepsBehind, 4],
])('$id is caught', (bug, seed) => {
  const { findings, undecided, hash } = runSeed(plant(manyGroups(40), bug), seed, { withTimeline: false });
  expect(bug.breaks, `run ${hash}, undecided: ${JSON.stringify(undecided)}`).toContain(findings[0]?.property);
});
