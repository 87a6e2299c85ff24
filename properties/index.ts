/**
 * The names of the testbed in `stormglass/properties`. A lower layer may extend this entry
 * (`scenarios/layer.ts`).
 */

export { evidence } from './finding.ts';
export type {
  About,
  Evidence,
  Finding,
  ObservationReference,
  Side,
  Warning as Suspicion,
  WarningAdvice as SuspicionAdvice,
  Violation,
  WrongAnswer,
} from './finding.ts';
export { property } from './fold.ts';
export type { Fail, FoldSpec, FoldStep } from './fold.ts';
export type { MessageReceived, MessageSent } from './heard-messages.ts';
export { invariant } from './invariant.ts';
export type { InvariantCheck, InvariantOptions } from './invariant.ts';
export * from './watchers.ts';
export { checkedCount, countCheckedOperations } from './checked-count.ts';
export type {
  Assumption,
  GroupFacts,
  ThrownError,
  Handler,
  Handlers,
  CheckedCount as JudgedCount,
  Need,
  Property,
  Rotation,
  Watch,
  WatchContext,
} from './property.ts';
export { perGroup, routed } from './per-group.ts';
export { LogBook, NodeLog, CommittedLog } from './raft/log-book.ts';
export { barrierNotEarly } from './barriers/barrier-not-early.ts';
export { barrierNotLate } from './barriers/barrier-not-late.ts';
export { barrierOneOutcome } from './barriers/barrier-one-outcome.ts';
export { cascadeOrder } from './barriers/cascade-order.ts';
export { causality } from './keys/causality.ts';
export { changeAnswers } from './raft/members/change-answers.ts';
export { committedDurable } from './raft/committed-durable.ts';
export { deadlineNotLate } from './sessions/deadline-not-late.ts';
export { electionSafety } from './raft/election-safety.ts';
export { exactlyOnce } from './sessions/exactly-once.ts';
export { fencingMonotonic } from './locks/fencing-monotonic.ts';
export { fifoGrants } from './locks/fifo-grants.ts';
export { leaderAppendOnly } from './raft/leader-append-only.ts';
export { leaderCompleteness } from './raft/leader-completeness.ts';
export { leaseNotEarly } from './locks/lease-not-early.ts';
export { leaseNotLate } from './locks/lease-not-late.ts';
export { limitsExact } from './limits/limits-exact.ts';
export { lockExclusion } from './locks/lock-exclusion.ts';
export { logMatching } from './raft/log-matching.ts';
export { monotonic } from './raft/monotonic.ts';
export { noLateGrant } from './locks/no-late-grant.ts';
export { noLockAfterAbort } from './locks/no-lock-after-abort.ts';
export { noStaleWrite } from './locks/no-stale-write.ts';
export { processAlive } from './process-alive.ts';
export { stateMachineSafety } from './raft/state-machine-safety.ts';
export { voteOnce } from './raft/vote-once.ts';
export { configurationOrder } from './raft/members/configuration-order.ts';
export { waitNotEarly } from './locks/wait-not-early.ts';
export { workStarts } from './locks/work-starts.ts';
export { workUnderLease } from './locks/work-under-lease.ts';
export { barrierProperties, lockProperties, raftSafety } from './built-in.ts';
export * from './keys/merge-laws.ts';
export { progress } from './liveness/progress.ts';
export { guessModel, type FittingModels } from './history/formats/guess-model.ts';
export { HistoryError, type HistoryErrorCode, type TextPlace } from './history/formats/history-error.ts';
export type {
  AlsoKnown,
  FirstValue,
  HistoryEvent,
  HistoryFormat,
  HistoryLayout,
} from './history/formats/history-event.ts';
export * from './history/formats/history-reader.ts';
export * from './history/formats/limits.ts';
export { parseHistory, type ParsedHistory } from './history/formats/parse-history.ts';
export * from './history/formats/register-as-kv.ts';
export * from './history/formats/write-history.ts';
export { HistoryRecorder, type Operation, type RecordedOperation, type Waited } from './history/history.ts';
export * from './history/consistency/how-far.ts';
export * from './history/consistency/sequential.ts';
export * from './history/consistency/session-guarantees.ts';
export type { LinearizablePrefix } from './history/linearizability/explain/explain.ts';
export * from './history/linearizability/check.ts';
export * from './history/linearizability/first-value.ts';
export * from './history/linearizability/history-check.ts';
export type { LinearizabilityProperty } from './history/linearizability/linearizable.ts';
export { linearizable } from './history/linearizability/linearizable.ts';
export { isolation } from './history/isolation/isolation.ts';
export type { IsolationLevel } from './history/isolation/levels.ts';
export type { AnyModel, Model } from './history/linearizability/model.ts';
export type { FirstValueRules, HistoryRules } from './history/linearizability/history-rules.ts';
export type { HindsightRules, Reaches, SearchHints } from './history/linearizability/search-hints.ts';
export * from './history/linearizability/models/any-register.ts';
export * from './history/linearizability/models/barriers/barrier.ts';
export type { BarrierOp, BarrierRequest } from './history/linearizability/models/barriers/barrier-history.ts';
export type {
  BarrierMember,
  BarrierNow,
  BarrierTerms,
  BarrierTree,
} from './history/linearizability/models/barriers/barrier-tree.ts';
export * from './history/linearizability/models/siblings.ts';
export * from './history/linearizability/models/locks/lock.ts';
export * from './history/linearizability/models/cas-register.ts';
export * from './history/linearizability/models/counter.ts';
export { etcd } from './history/linearizability/models/etcd/etcd.ts';
export type {
  EtcdCondition,
  EtcdPutStep,
  EtcdRangeStep,
  EtcdRequest,
  EtcdResponse,
  EtcdShownKey,
  EtcdStepResult,
  EtcdTransactionRequest,
  EtcdTransactionStep,
  EtcdValue,
} from './history/linearizability/models/etcd/requests.ts';
export * from './history/linearizability/models/locks/fenced-mutex.ts';
export { BadModel } from './history/linearizability/bad-model.ts';
export { BadOperation, type Keyed } from './history/linearizability/models/keyed.ts';
export * from './history/linearizability/models/kv.ts';
export type { Ahead } from './history/linearizability/models/kv-ahead.ts';
export * from './history/linearizability/models/locks/leased-lock.ts';
export * from './history/linearizability/models/locks/mutex.ts';
export type { Owned } from './history/linearizability/models/locks/owned.ts';
export * from './history/linearizability/models/locks/owned-mutex.ts';
export * from './history/linearizability/models/collections/queue.ts';
export type { EnqueueInterval, Queued } from './history/linearizability/models/collections/queue-order.ts';
export { reentrantMutex, reentrantMutexOf } from './history/linearizability/models/locks/reentrant-mutex.ts';
export type {
  ReentrantMutexOp,
  ReentrantMutexState,
} from './history/linearizability/models/locks/reentrant-mutex.ts';
export * from './history/linearizability/models/locks/semaphore.ts';
export * from './history/linearizability/models/collections/set.ts';
export type {
  Counted,
  CountedState,
  Group,
} from './history/linearizability/models/collections/set-counted.ts';
export * from './history/linearizability/models/collections/stack.ts';
export type { Item, Put } from './history/linearizability/models/collections/taken.ts';
export * from './history/linearizability/models/transactions.ts';
export * from './history/linearizability/models/collections/unordered-queue.ts';
export type { Presence } from './history/linearizability/models/collections/unordered-queue-ahead.ts';
export * from './history/linearizability/models/versioned-register.ts';
export {
  builtInModels,
  modelNamed,
  modelNames,
  modelOf,
  UnknownModel,
} from './history/linearizability/models-by-name.ts';
export type { BuiltInModels, ModelName, OpOf, ValueOf } from './history/linearizability/models-by-name.ts';
export * from './history/linearizability/nondeterministic.ts';
export * from './history/linearizability/models/register.ts';
