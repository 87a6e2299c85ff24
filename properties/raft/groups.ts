/** The four built-in checkers. Each is a list of properties, and each property has a file of its own. */
import { ephemeralKeys } from './agents/ephemeral-keys.ts';
import { leaderKnown } from './agents/leader-known.ts';
import { listingExact } from './agents/listing-exact.ts';
import { watchGapless } from './agents/watch-gapless.ts';
import { barrierNotEarly } from './coordination/barrier-not-early.ts';
import { barrierNotLate } from './coordination/barrier-not-late.ts';
import { barrierOneOutcome } from './coordination/barrier-one-outcome.ts';
import { cascadeOrder } from './coordination/cascade-order.ts';
import { exactlyOnce } from './coordination/exactly-once.ts';
import { fencingMonotonic } from './coordination/fencing-monotonic.ts';
import { fifoGrants } from './coordination/fifo-grants.ts';
import { leaseNotEarly } from './coordination/lease-not-early.ts';
import { leaseNotLate } from './coordination/lease-not-late.ts';
import { lockExclusion } from './coordination/lock-exclusion.ts';
import { noLateGrant } from './coordination/no-late-grant.ts';
import { noLockAfterAbort } from './coordination/no-lock-after-abort.ts';
import { noStaleWrite } from './coordination/no-stale-write.ts';
import { waitNotEarly } from './coordination/wait-not-early.ts';
import { workUnderLease } from './coordination/work-under-lease.ts';
import { processAlive } from '../process-alive.ts';
import type { Property } from '../property.ts';
import { committedDurable } from './committed-durable.ts';
import { electionSafety } from './election-safety.ts';
import { leaderAppendOnly } from './leader-append-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { logMatching } from './log-matching.ts';
import { monotonic } from './monotonic.ts';
import { stateMachineSafety } from './state-machine-safety.ts';
import { voteOnce } from './vote-once.ts';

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
