/** Estimates how soon a schedule catches bugs, without running anything. */
import { mean, range } from 'd3-array';
import type { PlantedBug } from '../../scenarios/bugs/bug.ts';
import type { Scenario } from '../../scenarios/engine/author/scenario.ts';
import { PacedOrder, type Pace } from '../../scenarios/engine/campaign/paced-order.ts';
import { chanceAfter, chancesOf, costsOf, type Chances } from './chances.ts';
import { pacesFor } from './paces.ts';
import type { Sample } from './samples.ts';

/** Loading, and the time in which V8 warms up. No schedule changes them. */
const START_SECONDS = 1.5;
const CUT_SECONDS = 120;
const FOLDS = 5;

/** The geometric mean of the CPU seconds until each bug is caught. A miss counts as the whole time. */
export function meanSeconds(
  bugs: readonly Chances[],
  paces: ReadonlyMap<string, Pace>,
  costs: ReadonlyMap<string, number>,
): number {
  const names = [...paces.keys()];
  const order = new PacedOrder([...paces.values()], Infinity);
  const logarithmOf = (chances: Chances): number => {
    let left = 1;
    let total = 0;
    let now = START_SECONDS;
    for (let number = 0; now < CUT_SECONDS; number += 1) {
      const { scenario, ordinal } = order.at(number);
      const name = names[scenario] ?? '';
      const caught = left * chanceAfter(ordinal, chances.get(name));
      now += costs.get(name) ?? 0;
      total += caught * Math.log(now);
      left -= caught;
    }
    return total + left * Math.log(CUT_SECONDS);
  };
  return Math.exp(mean(bugs, logarithmOf) ?? NaN);
}

/** The same, but each bug meets a schedule that was computed without it. */
export function crossValidated(
  bugs: readonly PlantedBug[],
  scenarios: readonly Scenario[],
  samples: readonly Sample[],
): number {
  const costs = costsOf(samples);
  const chances = chancesOf(bugs, scenarios, samples);
  const logarithms = range(FOLDS).map((fold) => {
    const tested = chances.filter((_, i) => i % FOLDS === fold);
    const others = bugs.filter((_, i) => i % FOLDS !== fold);
    return Math.log(meanSeconds(tested, pacesFor(chancesOf(others, scenarios, samples), costs), costs));
  });
  return Math.exp(mean(logarithms) ?? NaN);
}
