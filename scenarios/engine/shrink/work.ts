/**
 * How much work a run is, and how much a search may do. Limits count work, not time, so that a search ends
 * at the same run on every machine.
 */
import type { RunSize } from '../../../reports/words/shrunk-words.ts';
import { traitsOf, kindOf } from '../author/system-kind.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { IDLE_DISCOUNT, standardEventsMax } from './limits.ts';
import { isSmall } from './run-size.ts';
import type { Shown } from './try-run.ts';
import { hears } from '../../../properties/property.ts';

export function workOf({ system }: Scenario, { world }: ScenarioPlan, events: number): number {
  return kindOf(system).workOf(world.servers + world.clients, events);
}

/** The standard limit of work is never less than that of so many runs like the original. */
const RUNS_MIN = 40;
/** A chain of elections is found again only after about 200 short runs, however short the original run is. */
const FACTOR_OF_RAFT = 7;

/** The work after which a search ends in any case. */
export function workLimitFor(scenario: Scenario, original: Shown, eventsMax: number): number {
  const isOfRaft = scenario.properties.some((one) => hears(one, 'raft-messages'));
  const ofKind = original.finding.lastsToEnd === true ? IDLE_DISCOUNT : 1;
  const ofLength =
    (RUNS_MIN * workOf(scenario, original.run.plan, original.result.events)) / standardEventsMax;
  return (
    eventsMax *
    Math.max(isOfRaft && traitsOf(scenario.system).showsByNotes ? FACTOR_OF_RAFT : ofKind, ofLength)
  );
}

/** Even if runs are very short, each fault, operation or server that is left is worth this much work. */
const WORK_PER_PART = 50_000;
/** It is worth only this share of that in a small run that fails with any seed. */
const WITHOUT_LUCK = 0.1;
/** A run that is not small yet counts as so many parts, and as so many runs. */
const PARTS_OF_LARGE_RUN = { work: 25, runs: 60 };

/**
 * The work without a gain after which the search stops. The larger the run, the more a gain is worth.
 * @param eventsMax a command that allows more than the standard is also more patient
 * @param luck the share of other seeds with which the plan passes. If it fails with any seed, then a smaller
 *   plan that has passed with a few is unlikely to fail with the hundredth
 */
export function patienceFor(
  size: RunSize,
  runCost: number,
  { eventsMax, luck }: { readonly eventsMax: number; readonly luck: number },
): number {
  const parts = 1 + 2 * size.faults + size.operations;
  const { work, runs } = isSmall(size) ? { work: parts + size.servers, runs: parts } : PARTS_OF_LARGE_RUN;
  const perPart = WORK_PER_PART * (isSmall(size) ? Math.max(WITHOUT_LUCK, luck * luck) : 1);
  return Math.max(work * perPart, runs * runCost) * Math.max(1, eventsMax / standardEventsMax);
}
