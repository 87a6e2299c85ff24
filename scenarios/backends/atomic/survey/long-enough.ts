/**
 * Decides when the set-up sequence of `atomicCalls()` (the *walk*) is long enough. A plan cannot know how
 * many requests a call makes, so the survey stops early, and later simulations stop at the same call.
 */
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import type { PlannedCall } from '../plan/trial.ts';

const REQUESTS_LEAST = 80;
/** A walk whose calls make no more than this is never cut. */
const REQUESTS_PER_CALL = 2;
/** The first round has two calls of one client, and the next one has another client. */
const CALLS_LEAST = 3;

/**
 * Whether the walk may end here. That is only so at the end of a round.
 * @param made how many of the calls were made @param requests theirs
 */
export function isLongEnough(calls: readonly PlannedCall[], made: number, requests: number): boolean {
  if (requests < Math.max(REQUESTS_LEAST, REQUESTS_PER_CALL * calls.length)) return false;
  const nameOf = ({ op }: PlannedCall): string => functionOf(op);
  const byFunction = Map.groupBy(calls.slice(0, made), nameOf);
  const counts = [...new Set(calls.map((call) => byFunction.get(nameOf(call))?.length ?? 0))];
  return counts.length === 1 && counts.every((count) => count >= CALLS_LEAST);
}
