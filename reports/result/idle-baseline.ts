/** If no call succeeds even without faults, more seeds only take time. */
import { askedIn } from './idle-runs.ts';
import type { ScenarioTally } from './tally.ts';

/** A few calls may all be refused rightly, such as withdrawals from an empty account. */
const CALLS_MIN = 10;

/** Whether no call has succeeded, neither in the baseline run nor in a seed. */
export function hasNoWorkingCall({
  isBaselineIdle,
  counts,
}: Pick<ScenarioTally, 'isBaselineIdle' | 'counts'>): boolean {
  // Clients that could not even begin have asked nothing.
  const asked = askedIn(counts);
  return isBaselineIdle === true && counts.operationsOk === 0 && (asked === 0 || asked >= CALLS_MIN);
}
