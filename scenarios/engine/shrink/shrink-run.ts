/**
 * Shrinks a run that violates a property to the few faults, operations and hosts that the violation needs.
 *
 * Each step proposes smaller plans of one kind, and the search (`search.ts`) keeps those that still show the
 * violation. The steps take turns by what they cost and what they have gained (`turns.ts`). The order of this
 * list only decides between equals, so it begins with the steps that remove the most.
 */
import type { Scenario } from '../author/scenario.ts';
import type { Sought } from '../run/same-violation.ts';
import { Search, type ShrinkOptions, type Shrunk } from './search.ts';
import type { Step } from './step.ts';
import { defaultOptions, lessNoise, singleOutMessages } from './steps/conditions.ts';
import { fewerFaults, milderRounds, noFaults, pinFaults } from './steps/faults.ts';
import { fewerHosts } from './steps/hosts.ts';
import { fewCalls, fewerOperations } from './steps/operations.ts';
import { beginningsOfOtherSeeds, excerpts, lastFaults } from './steps/short-runs.ts';
import { cutAfterViolation, endSooner, shorterIdleTimes } from './steps/time.ts';
import type { Shown } from './try-run.ts';
import { takeTurns } from './turns.ts';
import { kindOf } from '../author/system-kind.ts';

const steps: readonly Step[] = [
  cutAfterViolation,
  noFaults,
  beginningsOfOtherSeeds,
  fewCalls,
  excerpts,
  lastFaults,
  fewerFaults,
  fewerOperations,
  pinFaults,
  endSooner,
  lessNoise,
  shorterIdleTimes,
  milderRounds,
  defaultOptions,
  fewerHosts,
];

/** @param shown the run as it was found, from `tryRun` */
export function shrinkRun(
  scenario: Scenario,
  sought: Sought,
  shown: Shown,
  options: ShrinkOptions = {},
): Shrunk {
  const search = new Search(scenario, sought, shown, options);
  takeTurns(search, [...(kindOf(scenario.system).shrinkSteps ?? []), ...steps]);
  // It comes last, because it names messages by their numbers, which most other steps would change.
  search.giveTurn(singleOutMessages, { number: 0, effort: 0, work: Infinity });
  return search.result;
}
