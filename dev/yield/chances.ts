/** Estimates from few samples what a run of each scenario costs, and its chance to catch each bug. */
import { mean, sum } from 'd3-array';
import type { PlantedBug } from '../../scenarios/bugs/bug.ts';
import type { Scenario } from '../../scenarios/engine/author/scenario.ts';
import { canShow } from './next-run.ts';
import { isCatch, type Sample } from './samples.ts';

/** So many of so many runs have caught the bug. Both include a guess, so they may be fractions. */
export interface Chance {
  readonly catches: number;
  readonly runs: number;
}

/** By the name of the scenario. One that is missing cannot catch the bug. */
export type Chances = ReadonlyMap<string, Chance>;

/** The guess for a scenario that the bug's author has named. */
export const untriedIfNamed: Chance = { catches: 0.4, runs: 1 };

/** Promising scenarios are tried first, so one without samples is probably weaker than the mean. */
const UNTRIED_STRENGTH = 0.5;

/** Each miss makes it likelier that the samples were luck, so repeating a scenario promises ever less. */
export function chanceAfter(misses: number, chance: Chance | undefined): number {
  return chance === undefined ? 0 : chance.catches / (chance.runs + misses);
}

/**
 * The chances of each bug. Most pairs of a bug and a scenario have one sample or none, so each also gets a
 * guess, which counts as one run: how easy the bug is, times how well the scenario does with others.
 */
export function chancesOf(
  bugs: readonly PlantedBug[],
  scenarios: readonly Scenario[],
  samples: readonly Sample[],
): readonly Chances[] {
  const byBug = Map.groupBy(samples, ({ bug }) => bug);
  const measured = bugs.map((bug) => {
    const runsIn = Map.groupBy(byBug.get(bug.id) ?? [], ({ scenario }) => scenario);
    // A named scenario was often written for its bug, so it says little about other pairs.
    const unnamed = [...runsIn].filter(([name]) => !bug.scenarios.includes(name));
    const rates = new Map(unnamed.map(([name, runs]) => [name, runs.filter(isCatch).length / runs.length]));
    return { bug, runsIn, rates, ease: mean(rates.values()) ?? 0 };
  });
  const strengthOf = (name: string): number => {
    const tried = measured.filter(({ rates }) => rates.has(name));
    const observed = sum(tried, ({ rates }) => rates.get(name));
    return (observed + UNTRIED_STRENGTH) / (sum(tried, ({ ease }) => ease) + 1);
  };
  const strengths = new Map(scenarios.map(({ name }) => [name, strengthOf(name)]));
  return measured.map(({ bug, runsIn, ease }) => {
    const chanceIn = (name: string): Chance => {
      const runs = runsIn.get(name) ?? [];
      const usual = Math.min(ease * (strengths.get(name) ?? 0), 1);
      const guess = bug.scenarios.includes(name) ? Math.max(usual, untriedIfNamed.catches) : usual;
      return { catches: runs.filter(isCatch).length + guess, runs: runs.length + 1 };
    };
    const possible = scenarios.filter((scenario) => canShow(scenario, bug));
    return new Map(possible.map(({ name }) => [name, chanceIn(name)]));
  });
}

/** The mean CPU seconds of a run that passes, for each scenario that has had one. */
export function costsOf(samples: readonly Sample[]): ReadonlyMap<string, number> {
  const passed = samples.filter((sample) => !isCatch(sample));
  const byScenario = Map.groupBy(passed, ({ scenario }) => scenario);
  return new Map(
    [...byScenario].map(([name, runs]) => [name, (mean(runs, (run) => run.cpuMs) ?? 0) / 1_000]),
  );
}
