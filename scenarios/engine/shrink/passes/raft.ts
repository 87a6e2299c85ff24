/** The passes for violations of Raft that need certain leaders. Almost any change to a plan elects others. */
import { defined } from '../../../../sim/defined.ts';
import { hasSecondRuns, isOfLostEntry } from '../../run/second-runs/near-misses.ts';
import type { Effort, Search } from '../search.ts';
import { withFirstOperations } from '../smaller-plans.ts';
import { searchWays } from '../way-search.ts';
import { fewerFaults, hasAimedFaults } from './faults.ts';
import { everyPlan, quick, withEffort } from './pass.ts';

const manySeeds: Effort = { ...quick, patience: 1 };

/**
 * Losing a committed entry takes a chain of certain leaders. Faults that still aim at leaders may find such a
 * chain with another seed, and a second run finishes it. So this pass comes before `pinFaults`.
 */
export function shrinkLostEntry(search: Search): void {
  const isAimed = hasAimedFaults(search) && search.best.run.decisions.length === 0;
  if (!isAimed || !isOfLostEntry(search.sought.property) || !hasSecondRuns(search.scenario)) return;
  withEffort(everyPlan, dropLastOperations)(search);
  withEffort(manySeeds, fewerFaults)(search);
  withEffort(everyPlan, dropLastOperations)(search);
}

/** Without its last operations, a client leaves all that came before them as it was. */
function dropLastOperations(search: Search): void {
  for (const client of search.plan.clients.keys()) {
    const begun = (): number => defined(search.best.taken[client], 'each client has a record').size;
    const keepFirst = (count: number): boolean =>
      search.keeps(withFirstOperations(search.plan, client, count), 0.1);
    keepFirst(begun());
    for (let less = begun(); less >= 1; less >>>= 1) if (less <= begun()) keepFirst(begun() - less);
  }
}

/** So many of the campaign's other seeds with this violation are tried. */
const OTHER_SEEDS_MAX = 12;
/** One in so many events is left for the passes that follow. */
const RESERVE_DIVISOR = 5;

/** For a program's Raft: repeats the last few faults right after the first election, with many seeds. */
export function findShortWay(search: Search): void {
  const { scenario, model, options } = search;
  const reserve = search.eventsLeft / RESERVE_DIVISOR;
  searchWays({
    model,
    best: () => search.best,
    run: (plan, withSecondRuns) =>
      search.eventsLeft > reserve
        ? search.run({ plan, decisions: [], resolutions: [] }, withSecondRuns)
        : null,
    take: (shown) => search.take(shown),
    otherPlans: (options.otherSeeds ?? []).slice(0, OTHER_SEEDS_MAX).map((seed) => () => scenario.plan(seed)),
  });
}
