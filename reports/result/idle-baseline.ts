/** If no call succeeds even without faults, more seeds only take time. */
import type { ScenarioTally } from './tally.ts';

/** Whether no call has succeeded, neither in the baseline run nor in a seed. */
export function hasNoWorkingCall({
  isBaselineIdle,
  counts,
}: Pick<ScenarioTally, 'isBaselineIdle' | 'counts'>): boolean {
  return isBaselineIdle === true && counts.operationsOk === 0;
}
