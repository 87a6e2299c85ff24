import { describe, expect, test } from 'vitest';
import { plant } from '../../bugs/bug.ts';
import { catalogued } from '../../bugs/catch.ts';
import { truncateOnMatch } from '../../bugs/replication.ts';
import { sizeOf } from '../replay/reduce.ts';
import { runSeed } from '../run/run-seed.ts';
import { soughtOf } from '../run/same-violation.ts';
import { fewest } from './fewest.ts';
import { shrink } from './shrink-run.test-support.ts';
import { shrinkRun } from './shrink-run.ts';

const duplicatedAndReordered = catalogued('duplicated-and-reordered');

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
  test('shrinks a run again whose single messages name a host that could go', () => {
    const planted = plant(duplicatedAndReordered, truncateOnMatch);
    const { shown } = shrink(planted, 2);
    const again = shrinkRun(planted, soughtOf(shown.finding), shown);
    expect(again.shown.run.decisions).not.toEqual([]);
    expect(again.shown.run.plan.world.servers).toBe(shown.run.plan.world.servers);
  });

  test.each([2, 3, 5])('keeps only the messages that matter, from seed %i', (seed) => {
    const planted = plant(duplicatedAndReordered, truncateOnMatch);
    const { plan, decisions } = shrink(planted, seed).shown.run;
    expect(plan.world.network).toMatchObject({ lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 });
    expect([1, 2]).toContain(decisions.length);
    for (const needed of decisions) {
      const rest = decisions.filter((one) => one !== needed);
      expect(runSeed(planted, plan.world.seed, { plan, decisions: rest }).findings).toEqual([]);
    }
    expect(sizeOf(plan)).toMatchObject({ servers: 3, episodes: 0, operations: 0 });
  });
});
