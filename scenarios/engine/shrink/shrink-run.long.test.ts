/** These tests take too long for `shrink-run.test.ts`. */
import { describe, expect, test } from 'vitest';
import { plant } from '../../bugs/bug.ts';
import { catalogued } from '../../bugs/catch.ts';
import { voteNotPersisted } from '../../bugs/elections.ts';
import { dotReused } from '../../bugs/siblings.ts';
import conflictingWrites from '../../catalogue/conflicting-writes.ts';
import { faultsOf, startOf } from '../author/plan-parts.ts';
import { sizeOf } from '../replay/reduce.ts';
import { runSeed } from '../run/run-seed.ts';
import { runSize } from './run-size.ts';
import { shrink } from './shrink-run.test-support.ts';

const crashDuringFsync = catalogued('crash-during-fsync');

describe('shrinkRun', () => {
  test('reduces a lost vote to two faults and no operation, at times that the scenario allows', () => {
    const planted = plant(crashDuringFsync, voteNotPersisted);
    const { shown } = shrink(planted, 2);
    expect(runSize(shown)).toMatchObject({ faults: 2, operations: 0 });
    expect(Math.min(...faultsOf(shown.run.plan).map(startOf))).toBeGreaterThanOrEqual(500_000);
    // Anybody who runs the smaller plan sees the same violation.
    const { plan } = shown.run;
    const [finding] = runSeed(planted, plan.world.seed, { plan, withTimeline: false }).findings;
    expect(finding).toMatchObject({ property: 'vote-once', rule: 'forgotten-vote' });
  });

  test('gives the same run each time, also if a limit ends the search', () => {
    const planted = plant(conflictingWrites, dotReused);
    const [once, again] = [shrink(planted, 1, 200_000), shrink(planted, 1, 200_000)];
    expect(once.isSmallest).toBe(false);
    expect(again.shown.run).toEqual(once.shown.run);
    expect(sizeOf(once.shown.run.plan).operations).toBeLessThan(sizeOf(planted.plan(1)).operations);
  });
});
