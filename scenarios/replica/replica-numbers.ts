/** The numbers that `replica()` takes. A replica that fails on one of them would look like a violation. */
import type { ReplicaOptions } from '../../core/replica/options.ts';
import { count, forAll, microseconds, orRange, rate } from '../../sim/faults/nemesis/number-rules.ts';
import { checkList, checkNumbers } from '../engine/author/check-numbers.ts';

export const limit = orRange(count(1, 64));

/** @throws ScenarioError */
export function checkReplicaOptions(what: string, options: ReplicaOptions): ReplicaOptions {
  const { timings, limits, founders } = options;
  const rules = {
    snapshotEveryEntries: count(1),
    snapshotSliceBytes: count(0),
    entriesKeptBehindSnapshot: count(0),
    rhoPpm: rate,
    watchHistory: count(0),
    quotaBytes: count(1, 1_000_000),
  };
  const timingRules = { ...forAll(timings, microseconds), heartbeatUs: count(1, 50_000) };
  const limitRules = { ...forAll(limits, count(0)), commandsPerProposal: count(1) };
  return {
    ...checkNumbers(what, options, rules, 'options.'),
    ...(timings !== undefined && { timings: checkNumbers(what, timings, timingRules, 'options.timings.') }),
    ...(limits !== undefined && { limits: checkNumbers(what, limits, limitRules, 'options.limits.') }),
    ...(founders !== undefined && { founders: checkList(what, 'options.founders', founders, count(0)) }),
  };
}
