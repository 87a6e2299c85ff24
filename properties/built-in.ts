/** The four built-in checkers. Each is a list of properties, and each property has a file of its own. */
import { ephemeralKeys } from './keys/ephemeral-keys.ts';
import { leaderKnown } from './watches/leader-known.ts';
import { listingExact } from './keys/listing-exact.ts';
import { watchGapless } from './watches/watch-gapless.ts';
import { barrierNotEarly } from './barriers/barrier-not-early.ts';
import { barrierNotLate } from './barriers/barrier-not-late.ts';
import { barrierOneOutcome } from './barriers/barrier-one-outcome.ts';
import { cascadeOrder } from './barriers/cascade-order.ts';
import { exactlyOnce } from './sessions/exactly-once.ts';
import { fencingMonotonic } from './locks/fencing-monotonic.ts';
import { fifoGrants } from './locks/fifo-grants.ts';
import { leaseNotEarly } from './locks/lease-not-early.ts';
import { leaseNotLate } from './locks/lease-not-late.ts';
import { lockExclusion } from './locks/lock-exclusion.ts';
import { noLateGrant } from './locks/no-late-grant.ts';
import { noLockAfterAbort } from './locks/no-lock-after-abort.ts';
import { noStaleWrite } from './locks/no-stale-write.ts';
import { waitNotEarly } from './locks/wait-not-early.ts';
import { workStarts } from './locks/work-starts.ts';
import { workUnderLease } from './locks/work-under-lease.ts';
import { processAlive } from './process-alive.ts';
import type { Property } from './property.ts';
import { committedDurable } from './raft/committed-durable.ts';
import { electionSafety } from './raft/election-safety.ts';
import { leaderAppendOnly } from './raft/leader-append-only.ts';
import { leaderCompleteness } from './raft/leader-completeness.ts';
import { logMatching } from './raft/log-matching.ts';
import { monotonic } from './raft/monotonic.ts';
import { stateMachineSafety } from './raft/state-machine-safety.ts';
import { voteOnce } from './raft/vote-once.ts';

/** The checkers for the safety rules of Raft. They do not include linearizability and progress. */
export const raftSafety: readonly Property[] = [
  processAlive,
  electionSafety,
  voteOnce,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
  committedDurable,
  monotonic,
  exactlyOnce,
];

/** The checkers for locks. */
export const lockProperties: readonly Property[] = [
  lockExclusion,
  fencingMonotonic,
  noStaleWrite,
  fifoGrants,
  leaseNotEarly,
  leaseNotLate,
  workUnderLease,
  workStarts,
  waitNotEarly,
  noLateGrant,
  noLockAfterAbort,
];

/** The checkers for barriers. */
export const barrierProperties: readonly Property[] = [
  barrierNotEarly,
  barrierNotLate,
  barrierOneOutcome,
  cascadeOrder,
];

/** Further properties of runs with agents. Their replicas need the option `emitsKeyChanges`. @internal */
export const agentProperties: readonly Property[] = [watchGapless, listingExact, ephemeralKeys, leaderKnown];
