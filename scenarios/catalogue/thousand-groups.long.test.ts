import { expect, test } from 'vitest';
import { runSeed } from '../engine/run/run-seed.ts';
import thousandGroups from './thousand-groups.ts';

test('a thousand groups on five hosts hold while hosts crash', () => {
  const { findings, undecided, goalHits: goals } = runSeed(thousandGroups, 1, { withTimeline: false });
  expect([findings, undecided]).toEqual([[], []]);
  // Only a host that crashed replays its journal.
  for (const name of ['groups-led-apart', 're-elected', 'healed', 'journal-restored'])
    expect(goals[name], name).toBeGreaterThan(0);
});
