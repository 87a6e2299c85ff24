/** If no call succeeds even without faults, more seeds only take time. */
import type { Counters } from './counters.ts';
import type { ScenarioTally } from './tally.ts';

/** Each run of such a scenario has this counter. */
export const idleBaseline: Counters = { baseline: { idle: 1 } };

export function hasIdleBaseline(counters: Counters | undefined): boolean {
  return counters?.['baseline']?.['idle'] !== undefined;
}

/** Whether no call has succeeded, neither in the baseline run nor in a seed. */
export function hasNoWorkingCall({ counters, counts }: Pick<ScenarioTally, 'counters' | 'counts'>): boolean {
  return hasIdleBaseline(counters) && counts.operationsOk === 0;
}
