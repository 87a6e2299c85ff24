import { describe, expect, test } from 'vitest';
import type { Scenario } from '../author/scenario.ts';
import { plant } from '../raft/bugs/bug.ts';
import { catalogued } from '../raft/bugs/catch.ts';
import { voteNotPersisted } from '../raft/bugs/elections.ts';
import { truncateOnMatch } from '../raft/bugs/replication.ts';
import { dotReused } from '../raft/bugs/siblings.ts';
import conflictingWrites from '../raft/catalogue/conflicting-writes.ts';
import { sizeOf } from '../replay/reduce.ts';
import { runSeed } from '../run/run-seed.ts';
import { soughtOf } from '../run/same-violation.ts';
import { fewest } from './fewest.ts';
import type { Shrunk } from './shrink-run.ts';
import { shrinkRun } from './shrink-run.ts';
import { isShown, tryRun } from './try-run.ts';

const crashDuringFsync = catalogued('crash-during-fsync');
const duplicatedAndReordered = catalogued('duplicated-and-reordered');

function shrink(scenario: Scenario, seed: number, eventsMax?: number): Shrunk {
  const plan = scenario.plan(seed);
  const { findings, resolutions } = runSeed(scenario, seed, { plan, tellStory: false });
  const sought = soughtOf(findings[0]!);
  const shown = tryRun(scenario, sought, { plan, decisions: [], resolutions }, () => {});
  if (!isShown(shown)) throw new Error('the run holds when it is repeated');
  return shrinkRun(scenario, sought, shown, eventsMax === undefined ? {} : { eventsMax });
}

describe('fewest', () => {
  const numbers = [...Array(1_000).keys()];

  test('keeps exactly the items that matter', () => {
    const matter = [3, 500, 501, 999];
    const keepsAll = (rest: readonly number[]): boolean => matter.every((one) => rest.includes(one));
    expect(fewest(numbers, keepsAll)).toEqual(matter);
  });

  test('removes everything if nothing matters, and nothing if everything does', () => {
    expect(fewest(numbers, () => true)).toEqual([]);
    expect(fewest(numbers, () => false)).toEqual(numbers);
  });
});

describe('shrinkRun', () => {
  test('reduces a lost vote to two faults in three servers, and no operation', () => {
    const planted = plant(crashDuringFsync, voteNotPersisted);
    const { shown } = shrink(planted, 2, 3_000_000);
    const { servers, episodes, operations } = sizeOf(shown.run.plan);
    expect([servers, operations]).toEqual([3, 0]);
    expect(episodes).toBeLessThanOrEqual(3);
    // Anybody who runs the smaller plan sees the same violation.
    const { plan } = shown.run;
    const [finding] = runSeed(planted, plan.world.seed, { plan, tellStory: false }).findings;
    expect(finding).toMatchObject({ property: 'vote-once', rule: 'forgotten-vote' });
  });

  test('finds the one message that matters', () => {
    const planted = plant(duplicatedAndReordered, truncateOnMatch);
    const { plan, decisions } = shrink(planted, 2).shown.run;
    expect(plan.world.network).toMatchObject({ lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 });
    expect(decisions).toHaveLength(1);
    expect(sizeOf(plan)).toMatchObject({ servers: 3, episodes: 0, operations: 0 });
  });

  test('gives the same run each time, also if a limit ends the search', () => {
    const planted = plant(conflictingWrites, dotReused);
    const [once, again] = [shrink(planted, 1, 200_000), shrink(planted, 1, 200_000)];
    expect(once.isSmallest).toBe(false);
    expect(again.shown.run).toEqual(once.shown.run);
    expect(sizeOf(once.shown.run.plan).operations).toBeLessThan(sizeOf(planted.plan(1)).operations);
  });
});
