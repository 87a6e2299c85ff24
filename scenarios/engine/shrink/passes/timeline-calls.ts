/** The pass that guesses from the timeline of a violation which few calls it needs. */
import { faultsOf, withWorld } from '../../author/plan-parts.ts';
import type { ScenarioPlan } from '../../author/scenario.ts';
import { aimedKills } from '../aimed-kill.ts';
import { needsTimeline } from '../excerpts.ts';
import type { Effort, Search } from '../search.ts';
import {
  calm,
  largestOperations,
  lastAlikeBefore,
  operationsNamed,
  operationsOf,
  withOperations,
  type BegunOperation,
} from '../smaller-plans.ts';
import type { Shown } from '../try-run.ts';
import { forFewOperations } from './operations.ts';
import { quick } from './pass.ts';

/** So many operations of each client are tried alone: those with the largest numbers. */
const LARGE_OPERATIONS = [1, 2];

/**
 * The calls that the timeline is about are often all that the violation needs. Otherwise it may have taken
 * many to come that far: then a few with large numbers may do. The first guess that works ends the pass.
 */
export function keepCallsOfTimeline(search: Search): void {
  if (!needsTimeline(search.scenario, search.original)) return;
  const from = search.best;
  const { ids = [], beside = [], fromUs = 0 } = search.options.calls ?? {};
  const keepsNamed = (named: readonly number[], effort: Effort): boolean =>
    keepsOnly(search, operationsNamed(from, named), effort, fromUs);
  const keepsLargest = (count: number): boolean =>
    count * from.taken.length <= operationsOf(from).length / 2 &&
    keepsOnly(search, largestOperations(from, count), quick, 0);
  search.hasCallsOfTimeline =
    keepsOneCrash(search, from) ||
    keepsNamed(ids, quick) ||
    (beside.length > 0 && keepsNamed([...ids, ...beside], quick)) ||
    keepsNamed(ids, forFewOperations) ||
    LARGE_OPERATIONS.some(keepsLargest);
}

/** So many crashes of the timeline are tried alone. */
const CRASHES_MAX = 2;
/** Chance decides what a power cut leaves of a file, so its likeliest instants also get other seeds. */
const POWER_CUT_INSTANTS = 4;
const forPowerCuts: Effort = { ...quick, patience: 1 };

/** Keeps a crash and the call that it hit; if need be, with an earlier call that leaves something to lose. */
function keepsOneCrash(search: Search, from: Shown): boolean {
  for (const kill of search.options.calls?.kills.slice(0, CRASHES_MAX) ?? []) {
    const fault = faultsOf(from.run.plan).find(({ id }) => id === kill.episode);
    const [hit] = operationsNamed(from, [kill.call]);
    if (fault === undefined || hit === undefined) continue;
    const before = lastAlikeBefore(from, hit);
    for (const kept of before === null ? [[hit]] : [[hit], [before, hit]]) {
      if (search.isOver) return false;
      const few = withOperations(from.run.plan, from, kept);
      const plans = aimedKills(search.scenario, withWorld(few, calm(few.world)), fault, kill, hit.fromUs);
      if (keepsOneOf(search, plans, quick)) return true;
      const isPowerCut = fault.fault.startsWith('power-cut');
      if (isPowerCut && keepsOneOf(search, plans.slice(0, POWER_CUT_INSTANTS), forPowerCuts)) return true;
    }
  }
  return false;
}

/**
 * Keeps only these operations. Without the others, two of them may no longer meet, and a queue is empty. So
 * they are also tried at once, no sooner than `earliestUs`.
 */
function keepsOnly(
  search: Search,
  operations: readonly BegunOperation[],
  effort: Effort,
  earliestUs: number,
): boolean {
  if (operations.length === 0) return false;
  const { best, plan } = search;
  const lastUs = Math.max(earliestUs, ...operations.map(({ fromUs }) => fromUs));
  const plans = [
    withOperations(plan, best, operations),
    withOperations(plan, best, operations, () => lastUs),
  ];
  // Both plans get their own seed before either spends events on others.
  return keepsOneOf(search, plans, quick) || keepsOneOf(search, plans, effort);
}

function keepsOneOf(search: Search, plans: readonly ScenarioPlan[], effort: Effort): boolean {
  search.setEffort(effort);
  return plans.some((plan) => search.keeps(plan, 1));
}
