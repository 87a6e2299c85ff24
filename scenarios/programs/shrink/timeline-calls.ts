/** The step of shrinking that guesses from the timeline of a violation which few calls it needs. */
import { faultsOf, withWorld } from '../../engine/author/plan-parts.ts';
import { aimedKills } from './aimed-kill.ts';
import { needsTimeline } from '../../engine/shrink/excerpts.ts';
import type { Search } from '../../engine/shrink/search.ts';
import {
  calm,
  largestOperations,
  lastAlikeBefore,
  operationsNamed,
  operationsOf,
  withOperations,
  type BegunOperation,
} from '../../engine/shrink/smaller-plans.ts';
import type { Shown } from '../../engine/shrink/try-run.ts';
import type { Step } from '../../engine/shrink/step.ts';

/** So many operations of each client are tried alone: those with the largest numbers. */
const LARGE_OPERATIONS = [1, 2];

/**
 * The calls that the timeline is about are often all that the violation needs. Otherwise it may have taken
 * many to come that far: then a few with large numbers may do. The first guess that works ends the step.
 */
export const callsOfTimeline: Step = {
  name: 'only the calls of the timeline',
  weight: 8,
  propose(search) {
    const { best: from, original, options } = search;
    // The timeline names calls by their positions in the original plan.
    const hasSameCalls = operationsOf(from).every(
      (one) => original.taken[one.client]?.get(one.position)?.fromUs === one.fromUs,
    );
    if (!hasSameCalls || original.run.plan.stages !== undefined || !needsTimeline(search.scenario, original))
      return;
    const { ids = [], beside = [], fromUs = 0 } = options.calls ?? {};
    const keepsNamed = (named: readonly number[]): boolean =>
      keepsOnly(search, operationsNamed(from, named), fromUs);
    const keepsLargest = (count: number): boolean =>
      count * from.taken.length <= operationsOf(from).length / 2 &&
      keepsOnly(search, largestOperations(from, count), 0);
    if (keepsOneCrash(search, from) || keepsNamed(ids) || keepsNamed([...ids, ...beside])) return;
    LARGE_OPERATIONS.some(keepsLargest);
  },
};

/** So many crashes of the timeline are tried alone. */
const CRASHES_MAX = 2;
/** Chance decides what a power cut leaves of a file, so its likeliest instants also get other seeds. */
const POWER_CUT_INSTANTS = 4;

/** Keeps a crash and the call that it hit; if need be, with an earlier call that leaves something to lose. */
function keepsOneCrash(search: Search, from: Shown): boolean {
  for (const kill of search.options.calls?.kills.slice(0, CRASHES_MAX) ?? []) {
    const fault = faultsOf(from.run.plan).find(({ id }) => id === kill.episode);
    const [hit] = operationsNamed(from, [kill.call]);
    if (fault === undefined || hit === undefined) continue;
    const before = lastAlikeBefore(from, hit);
    for (const kept of before === null ? [[hit]] : [[hit], [before, hit]]) {
      if (search.isTurnOver) return false;
      const few = withOperations(from.run.plan, from, kept);
      const plans = aimedKills(search.scenario, withWorld(few, calm(few.world)), fault, kill, hit.fromUs);
      const lucky = fault.fault.startsWith('power-cut') ? POWER_CUT_INSTANTS : 0;
      if (plans.some((plan, i) => search.keeps(plan, i < lucky ? 1 : 0))) return true;
    }
  }
  return false;
}

/**
 * Keeps only these operations. Without the others, two of them may no longer meet, and a queue is empty. So
 * they are also tried at once, no sooner than `earliestUs`.
 */
function keepsOnly(search: Search, operations: readonly BegunOperation[], earliestUs: number): boolean {
  if (operations.length === 0) return false;
  const { best, plan } = search;
  const lastUs = Math.max(earliestUs, ...operations.map(({ fromUs }) => fromUs));
  const plans = [
    withOperations(plan, best, operations),
    withOperations(plan, best, operations, () => lastUs),
  ];
  return plans.some((one) => search.keeps(one, 1));
}
