/** What a pass of shrinking is, how hard it may try, and how passes are combined. */
import type { Effort, Search } from '../search.ts';

/** Proposes smaller plans of one kind. It does nothing if the run has nothing of that kind. */
export type Pass = (search: Search) => void;

/** For long runs: each plan runs only with its own seed. */
export const quick: Effort = { patience: 0, missesMax: 24 };
/** As `quick`, where even a few runs in vain cost much. */
export const brief: Effort = { patience: 0, missesMax: 8 };
/** As `quick`, but the pass never gives up. */
export const everyPlan: Effort = { patience: 0, missesMax: Infinity };
/** For short runs: each plan also runs with a few other seeds. */
export const patient: Effort = { patience: 0.1, missesMax: 24 };
/** For the shortest runs: each plan runs with many other seeds, and the pass never gives up. */
export const thorough: Effort = { patience: 1, missesMax: Infinity };

/** Gives a pass its effort. One that calls `Search.keeps` needs this, unless it sets an effort itself. */
export function withEffort(effort: Effort, pass: Pass): Pass {
  return (search) => {
    search.setEffort(effort);
    pass(search);
  };
}

/** Runs the passes in order, if the condition holds before the first. */
export function onlyIf(holds: (search: Search) => boolean, ...passes: readonly Pass[]): Pass {
  return (search) => {
    if (!holds(search)) return;
    for (const pass of passes) pass(search);
  };
}

/** Repeats the passes until none of them finds a smaller run. Each begins with this effort. */
export function repeat(effort: Effort, passes: readonly Pass[]): Pass {
  return (search) => {
    while (!search.isOver) {
      const before = search.best;
      for (const pass of passes) withEffort(effort, pass)(search);
      if (search.best === before) return;
    }
  };
}
