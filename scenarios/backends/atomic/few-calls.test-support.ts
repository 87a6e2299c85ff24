import type { Workload } from '../index.ts';

/**
 * Every world of `atomicCalls()` begins with a walk of at least 40 calls. A workload of long journeys gets
 * only two rounds of calls, so this poses as one.
 */
export function withFewCalls(workload: Workload): Workload {
  return Object.assign(workload, { requestsPerRound: 40 });
}
