/** The numbers that `replica()` takes. A replica that fails on one of them would look like a violation. */
import { sessionTtl } from '../../core/errors.ts';
import type { ReplicaOptions } from '../../core/replica/options.ts';
import {
  count,
  finite,
  forAll,
  integer,
  microseconds,
  milliseconds,
  orRange,
  rate,
} from '../../sim/faults/nemesis/number-rules.ts';
import { checkList, checkNumbers } from '../engine/author/check-numbers.ts';

const limit = orRange(count(1, 64));

export const drawRules = {
  batchEntries: limit,
  windowAppends: limit,
  snapshotEvery: limit,
  keptBehind: orRange(count(0)),
  pendingProposals: limit,
  uncompactedEntries: limit,
  batchBytes: limit,
  windowBytes: limit,
  uncommittedBytes: limit,
  chunkBytes: finite(limit),
  windowChunks: limit,
  sliceBytes: orRange(integer(1, Number.MAX_SAFE_INTEGER, 1_024)),
  pendingReads: limit,
  sessionTtlMs: orRange({
    takes: `milliseconds from ${sessionTtl.minUs / 1_000} to ${sessionTtl.maxUs / 1_000}`,
    example: 30_000,
    accepts: (ms) => ms * 1_000 >= sessionTtl.minUs && ms * 1_000 <= sessionTtl.maxUs,
    isStrict: true,
  }),
  founders: count(1, 3),
  electionMs: orRange(finite({ ...milliseconds, takes: 'milliseconds above 0', accepts: (ms) => ms > 0 })),
  rhoPpm: rate,
};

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
