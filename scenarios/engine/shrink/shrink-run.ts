/**
 * Shrinks a run that violates a property to the few faults, operations and hosts that the violation needs.
 *
 * Shrinking is a list of passes. Each proposes smaller plans of one kind, and the search (`search.ts`) keeps
 * those that still show the violation. A smaller plan may pass by luck, so it is worth trying with other
 * seeds. That is too costly while the run is long, so the effort grows along each list.
 */
import { traitsOf } from '../author/traits.ts';
import type { Scenario } from '../author/scenario.ts';
import type { Sought } from '../run/same-violation.ts';
import { defaultOptions, lessNoise, singleOutMessages } from './passes/conditions.ts';
import {
  fewerFaults,
  hasAimedFaults,
  milderRounds,
  onlyFaultsThatStruck,
  pinFaults,
} from './passes/faults.ts';
import { fewerHosts, fewerServices } from './passes/hosts.ts';
import {
  fewerLaterCalls,
  fewerOperations,
  fewerStages,
  hasManyOperations,
  hasNoStages,
  hasStages,
  keepFewOperations,
  keepLastOperations,
  simplerNames,
} from './passes/operations.ts';
import {
  brief,
  everyPlan,
  onlyIf,
  patient,
  quick,
  repeat,
  thorough,
  withEffort,
  type Pass,
} from './passes/pass.ts';
import { findShortWay, shrinkLostEntry } from './passes/raft.ts';
import { divergeWithoutFaults, removePauses } from './passes/sync-engines.ts';
import { cutAfterViolation, endSooner, keepExcerpt, shorterIdleTimes } from './passes/time.ts';
import { keepCallsOfTimeline } from './passes/timeline-calls.ts';
import { Search, type ShrinkOptions, type Shrunk } from './search.ts';
import type { Shown } from './try-run.ts';
import { hasWay } from './way-search.ts';

/** Every list repeats these, because each can make room for the others. */
const smallSteps: readonly Pass[] = [
  endSooner,
  lessNoise,
  fewerOperations,
  fewerFaults,
  withEffort(everyPlan, milderRounds),
  // Only now, because with the defaults the violation may need far more operations.
  defaultOptions,
  fewerHosts,
  shorterIdleTimes,
  simplerNames,
];

/** For synchronous systems, such as the Raft core. Their runs are fast, so small steps are affordable. */
const synchronousPasses: readonly Pass[] = [
  removePauses,
  shrinkLostEntry,
  pinFaults,
  repeat(quick, smallSteps),
  onlyIf(hasManyOperations, withEffort(thorough, keepLastOperations), repeat(quick, smallSteps)),
  repeat(patient, smallSteps),
  repeat(thorough, smallSteps),
  withEffort(everyPlan, singleOutMessages),
];

/** For programs. Their runs are slow, so guesses that remove almost everything come first. */
const programPasses: readonly Pass[] = [
  removePauses,
  divergeWithoutFaults,
  onlyIf(hasStages, fewerStages),
  onlyIf(hasNoStages, cutAfterViolation),
  onlyIf(hasAimedFaults, pinFaults),
  withEffort(quick, fewerLaterCalls),
  // Once their stages are removed, the calls have other ids than in the timeline.
  onlyIf(hasNoStages, keepCallsOfTimeline),
  keepExcerpt,
  keepFewOperations,
  repeat(quick, smallSteps),
  keepFewOperations,
  fewerServices,
  onlyIf(hasManyOperations, withEffort(thorough, keepLastOperations), repeat(quick, smallSteps)),
  repeat(patient, smallSteps),
  repeat(thorough, smallSteps),
  withEffort(everyPlan, singleOutMessages),
];

/**
 * A program's Raft elects other leaders as soon as a fault is removed. So its first pass searches many seeds
 * for a new, short run, and the others only trim that run with the seed that it has.
 */
const programRaftPasses: readonly Pass[] = [
  findShortWay,
  cutAfterViolation,
  withEffort(brief, onlyFaultsThatStruck),
  onlyIf(hasAimedFaults, pinFaults),
  repeat(brief, smallSteps),
];

/** @param shown the run as it was found, from `tryRun` */
export function shrinkRun(
  scenario: Scenario,
  sought: Sought,
  shown: Shown,
  options: ShrinkOptions = {},
): Shrunk {
  const search = new Search(scenario, sought, shown, options);
  for (const pass of passesFor(scenario, shown)) pass(search);
  return search.result;
}

function passesFor(scenario: Scenario, shown: Shown): readonly Pass[] {
  if (hasWay(scenario, shown)) return programRaftPasses;
  return traitsOf(scenario.system).isSlow ? programPasses : synchronousPasses;
}
