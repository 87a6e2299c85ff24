import { describe, expect, test } from 'vitest';
import { catalogue } from '../../catalogue/index.ts';
import { plant } from '../../bugs/bug.ts';
import { voteNotPersisted } from '../../bugs/elections.ts';
import { sizeOf } from './reduce.ts';
import { runSeed } from '../run/run-seed.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import { catalogued } from '../../bugs/catch.ts';
import { kindsOfSteps, shrink, smallerByKind } from './reduce.test-support.ts';

describe('reduce', () => {
  test('returns plans that can run, and hold, across the catalogue', () => {
    const tried = new Set<string>();
    for (const [i, { scenario }] of catalogue.entries()) {
      if (scenario.name === 'standard-chaos' || (i % 4 > 0 && tried.size >= kindsOfSteps.length)) continue;
      // One step for each scenario, of each kind in turn: the kinds need not be tried with every scenario.
      const kinds = smallerByKind(scenario.plan(1));
      const [kind, smaller] = [...kinds].find(([one]) => !tried.has(one)) ?? [...kinds][i % kinds.size]!;
      tried.add(kind);
      expect(runSeed(scenario, 1, { plan: smaller }).findings, `${scenario.name}, ${kind}`).toEqual([]);
    }
    for (const kind of kindsOfSteps) expect(tried).toContain(kind);
  });

  test('reduces a violating run to a small part', () => {
    const planted = plant(catalogued('crash-during-fsync'), voteNotPersisted);
    const fails = (plan: ScenarioPlan): boolean =>
      runSeed(planted, 1, { plan, checkHistory: false }).findings.some((one) => one.property === 'vote-once');
    const plan = planted.plan(1);
    expect(fails(plan)).toBe(true);
    const smallest = sizeOf(shrink(plan, fails, 400));
    const size = sizeOf(plan);
    expect(smallest.episodes).toBeLessThanOrEqual(3);
    expect(smallest.operations).toBeLessThan(size.operations / 10);
  });
});
