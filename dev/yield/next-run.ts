/**
 * Chooses which bug to run in which scenario. One run of every pair would take an hour and a half, and most
 * pairs say nothing new: a bug of barriers does not show in a scenario of disks.
 */
import { greatest, least, mean, sum } from 'd3-array';
import type { PlantedBug } from '../../scenarios/bugs/bug.ts';
import type { Scenario } from '../../scenarios/engine/author/scenario.ts';
import { defined } from '../../core/assert.ts';
import { isCatch, type Sample } from './samples.ts';

/** A bug that many runs have caught is easy, so each catch counts as this much of its share of the time. */
const CATCH_MS = 400;
/** A scenario counts as if it had begun with so many catches, so none is given up after a few misses. */
const HEAD_START = 8;
const UNKNOWN_COST_MS = 200;

/** Whether the scenario has a property that the bug breaks. */
export function canShow(scenario: Scenario, bug: PlantedBug): boolean {
  return (
    bug.scenarios.includes(scenario.name) || scenario.properties.some(({ id }) => bug.breaks.includes(id))
  );
}

/** The bug that has had the least time, in the scenario that promises most and was tried least. */
export function nextRun(
  bugs: readonly PlantedBug[],
  scenarios: readonly Scenario[],
  samples: readonly Sample[],
): { readonly bug: PlantedBug; readonly scenario: Scenario } {
  const byBug = Map.groupBy(samples, ({ bug }) => bug);
  const byScenario = Map.groupBy(samples, ({ scenario }) => scenario);
  const spentMs = ({ id }: PlantedBug): number =>
    sum(byBug.get(id) ?? [], ({ cpuMs, caughtBy }) => cpuMs + (caughtBy === null ? 0 : CATCH_MS));
  const bug = defined(least(bugs, spentMs), 'there is a bug to measure');

  const showing = ({ id, scenarios: stated }: PlantedBug): ReadonlySet<string> =>
    new Set([...stated, ...(byBug.get(id) ?? []).filter(isCatch).map(({ scenario }) => scenario)]);
  const own = showing(bug);
  // Bugs that show in the same scenario, which may also share their other scenarios with this one.
  const relatives = bugs.map(showing).filter((other) => !other.isDisjointFrom(own));
  const worth = ({ name }: Scenario): number => {
    const runs = byScenario.get(name) ?? [];
    const general = (runs.filter(isCatch).length + HEAD_START) / (runs.length + HEAD_START);
    const related = own.has(name) ? 1 : (mean(relatives, (other) => Number(other.has(name))) ?? 0);
    const tries = runs.filter((run) => run.bug === bug.id).length;
    const costMs = mean(runs, ({ cpuMs }) => cpuMs) ?? UNKNOWN_COST_MS;
    return (general / 2 + related) / Math.sqrt(costMs) / (tries + 1);
  };
  const possible = scenarios.filter((scenario) => canShow(scenario, bug));
  return { bug, scenario: defined(greatest(possible, worth), 'a bug names a scenario') };
}
