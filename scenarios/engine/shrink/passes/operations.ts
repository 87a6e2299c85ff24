/** The passes that remove operations of clients, or make them simpler. */
import { withWorld } from '../../author/plan-parts.ts';
import { fewest } from '../fewest.ts';
import { laterFunctions, onlyLaterCalls, withLaterFunctions, withoutRounds } from '../later-calls.ts';
import { oneName, plainerNames } from '../plainer-names.ts';
import type { Effort, Search } from '../search.ts';
import { calm, operationsNear, operationsOf, withOperations } from '../smaller-plans.ts';
import { likelyParts, partsOf, withoutStages, withParts, type Part } from '../stages.ts';
import { isShown, type Shown } from '../try-run.ts';
import { quick } from './pass.ts';

export function fewerOperations(search: Search): void {
  const from = search.best;
  fewest(operationsOf(from), (rest, share) => search.keeps(withOperations(search.plan, from, rest), share));
}

/** With more operations than this, removing them one by one with other seeds would take too long. */
const MANY_OPERATIONS = 32;

export function hasManyOperations({ best }: Search): boolean {
  return operationsOf(best).length > MANY_OPERATIONS;
}

/** Tries the last 4 operations alone, then the last 16, and so on. */
export function keepLastOperations(search: Search): void {
  const from = search.best;
  const all = operationsOf(from);
  for (let count = 4; count < all.length; count *= 4) {
    const few = withOperations(from.run.plan, from, all.slice(-count));
    if (search.keeps(withWorld(few, calm(few.world)), 0.5) || search.keeps(few, 0.5)) return;
  }
}

/** So many operations are tried alone. */
const FEW_OPERATIONS = [1, 2, 4, 8, 16, 32];
/**
 * With few operations, the programs may be in another state when a fault comes. But such runs are short, so
 * many seeds can be tried.
 */
export const forFewOperations: Effort = { ...quick, patience: 3 };

/** Leaves a few of hundreds of operations at once: those that the finding is about, and their neighbours. */
export function keepFewOperations(search: Search): void {
  if (search.hasCallsOfTimeline) return;
  const from = search.best;
  const all = operationsOf(from).length;
  for (const count of FEW_OPERATIONS) {
    if (count > all / 2) return;
    search.setEffort(forFewOperations);
    if (search.keeps(withOperations(from.run.plan, from, operationsNear(from, count)), 1)) return;
  }
}

/** Whether the original run is a fault sweep in stages, each of which is a fault with the calls it needs. */
export function hasStages({ original }: Search): boolean {
  return original.run.plan.stages !== undefined;
}

export function hasNoStages(search: Search): boolean {
  return !hasStages(search);
}

/** Keeps the stages that the violation needs, written as an ordinary plan, which later passes expect. */
export function fewerStages(search: Search): void {
  const from = search.best;
  const keepsAsOrdinary = (shown: Shown): boolean =>
    search.keepsExactly({ ...shown.run, plan: withoutStages(shown), resolutions: shown.result.resolutions });
  const keeps = (parts: readonly Part[]): boolean => {
    const tried = search.run({ ...from.run, plan: withParts(from.run.plan, parts), resolutions: [] });
    return tried !== null && isShown(tried) && keepsAsOrdinary(tried);
  };
  const all = partsOf(from);
  const likely = likelyParts(all, search.options.calls?.ids ?? []).find(keeps);
  if (likely === undefined) keepsAsOrdinary(from);
  fewest(likely ?? all, keeps);
}

/** Removes calls that clients make after the healing. Their repetitions go first, as they take longest. */
export function fewerLaterCalls(search: Search): void {
  const names = laterFunctions(search.plan);
  if (names.length === 0) return;
  if (!search.keepsSimpler(withoutRounds(search.plan))) search.keeps(onlyLaterCalls(search.plan), 1);
  fewest(names, (rest, share) => search.keeps(withLaterFunctions(search.plan, rest), share));
}

/** Calls the keys and locks a, b, c, and then tries all operations on one of them. */
export function simplerNames(search: Search): void {
  search.keepsSimpler(plainerNames(search.plan));
  search.keepsSimpler(oneName(search.plan));
}
