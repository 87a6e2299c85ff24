/**
 * Computes the schedule. It plans a campaign as a greedy cover of the bugs, and gives each scenario the pace
 * that it has in that plan. Time is counted in rounds: a round is as long as one run of every scenario.
 */
import { greatest, sum } from 'd3-array';
import type { Pace } from '../../scenarios/engine/campaign/paced-order.ts';
import { defined } from '../../core/assert.ts';
import { chanceAfter, untriedIfNamed, type Chances } from './chances.ts';

const PLANNED_ROUNDS = 4;
/** A scenario that has found nothing may still be the only one that reaches some code. */
const slowest: Pace = { first: 1, every: 2 };

/** @param costs the CPU seconds of a run, by scenario */
export function pacesFor(bugs: readonly Chances[], costs: ReadonlyMap<string, number>): Map<string, Pace> {
  // The next bug is none of the planted ones. So each scenario is credited with one that only it can find.
  const unknown = [...costs.keys()].map((name) => new Map([[name, untriedIfNamed]]));
  const starts = greedyStarts([...bugs, ...unknown], costs);
  return new Map(
    [...starts].map(([name, own]) => {
      const first = Math.min(own[0] ?? Infinity, slowest.first);
      const every = Math.min(PLANNED_ROUNDS / own.length, slowest.every);
      return [name, { first, every }];
    }),
  );
}

/** Always takes the run that catches the most remaining bugs for its cost. Returns when each run starts. */
function greedyStarts(
  all: readonly Chances[],
  costs: ReadonlyMap<string, number>,
): ReadonlyMap<string, readonly number[]> {
  const roundSeconds = sum(costs.values());
  const starts = new Map([...costs.keys()].map((name) => [name, [] as number[]]));
  // `left` is the probability that no run so far has caught the bug.
  const bugs = all.map((chances) => ({ chances, left: 1 }));
  const chanceIn = (name: string, chances: Chances): number =>
    chanceAfter(starts.get(name)?.length ?? 0, chances.get(name));
  const catchesOf = (name: string): number =>
    sum(bugs, ({ chances, left }) => left * chanceIn(name, chances));
  let now = 0;
  while (now < PLANNED_ROUNDS) {
    const best = greatest(costs, ([name, seconds]) => catchesOf(name) / seconds);
    const [name, seconds] = defined(best, 'a scenario was measured');
    for (const bug of bugs) bug.left *= 1 - chanceIn(name, bug.chances);
    starts.get(name)?.push(now);
    now += seconds / roundSeconds;
  }
  return starts;
}
