/** The names of the testbed in the package's main entry. Each lower layer extends it (`layer.ts`). */

/* The testbed: define a scenario, and run it in a test. */
export { scenario } from './engine/author/define.ts';
export { expectHolds } from './testing/vitest.ts';
export type { ExpectHoldsOptions } from './testing/vitest.ts';

/* The testbed: the built-in Raft. */
export { catalogue } from './catalogue/index.ts';
export { variedScenario } from './catalogue/varied.ts';
export type { Variation } from './engine/project/variation.ts';
export { plantedScenario } from './bugs/planted-scenario.ts';
export type { CatalogueEntry } from './catalogue/index.ts';
export { standardChaosLasting } from './catalogue/standard-chaos.ts';
export { builtInGoals as builtInReaches } from './coverage-goals/built-in.ts';
export { memberChanges } from './replica/member-changes.ts';
export type { MemberChangesOptions } from './replica/member-changes.ts';
export { replicaGroups } from './replica/replica-groups-system.ts';
export type { GroupDraws } from './replica/replica-groups-system.ts';
export { replica } from './replica/replica-system.ts';
export type { ReplicaConfiguration, ReplicaDraws } from './replica/replica-configuration.ts';
export type { ReplicaParts, ReplicaSpec, ReplicaSystem } from './replica/replica-system.ts';
export type { Group } from '../core/groups/host.ts';

/* The testbed: faults. */
export { lateAnswers, lostAnswers } from '../sim/faults/nemesis/answers.ts';
export type { AnswerOptions, LateAnswersOptions } from '../sim/faults/nemesis/answers.ts';
export { repeatedCalls } from '../sim/faults/nemesis/repeated-calls.ts';
export type { RepeatOptions } from '../sim/faults/nemesis/repeated-calls.ts';
export type { Only } from '../sim/faults/nemesis/only.ts';
export { resets, silentConnections, splitWrites, startTrouble } from '../sim/faults/nemesis/connections.ts';
export type {
  ConnectionOptions,
  SplitWritesOptions,
  StartTroubleOptions,
  SilentConnectionsOptions,
} from '../sim/faults/nemesis/connections.ts';
export { dnsFailures, newAddresses } from '../sim/faults/nemesis/names.ts';
export type { NewAddressesOptions, DnsFailuresOptions } from '../sim/faults/nemesis/names.ts';
export { childKills } from '../sim/faults/nemesis/children.ts';
export type { ChildKillsOptions } from '../sim/faults/nemesis/children.ts';
export { clientFaults } from '../sim/faults/nemesis/clients.ts';
export type { ClientFaultsOptions } from '../sim/faults/nemesis/clients.ts';
export { driftingClocks, jumpingWallClocks } from '../sim/faults/nemesis/clocks.ts';
export type { DriftingClocksOptions, JumpingWallClocksOptions } from '../sim/faults/nemesis/clocks.ts';
export { crashes, majorityRestarts, minorityRestarts, outages } from '../sim/faults/nemesis/crashes.ts';
export type {
  CrashesOptions,
  MinorityRestartsOptions,
  MajorityRestartsOptions,
  OutagesOptions,
} from '../sim/faults/nemesis/crashes.ts';
export { deployments } from '../sim/faults/nemesis/deployments.ts';
export type { DeploymentOptions } from '../sim/faults/nemesis/deployments.ts';
export { diskStalls, readErrors, writeErrors } from '../sim/faults/nemesis/disk-io.ts';
export type { DiskStallsOptions, DiskErrorOptions } from '../sim/faults/nemesis/disk-io.ts';
export { damage, fsyncErrors, fullDisks, rottingSnapshots } from '../sim/faults/nemesis/disk-trouble.ts';
export type {
  FsyncErrorsOptions,
  FullDisksOptions,
  DamageOptions,
  RottingSnapshotsOptions,
} from '../sim/faults/nemesis/disk-trouble.ts';
export { fsyncStalls, isolatedStalledLeaders } from '../sim/faults/nemesis/disks.ts';
export type { IsolatedStalledLeadersOptions, FsyncStallsOptions } from '../sim/faults/nemesis/disks.ts';
export { slowStatements } from '../sim/faults/nemesis/statements.ts';
export type { SlowStatementOptions } from '../sim/faults/nemesis/statements.ts';
export { hiccups } from '../sim/faults/nemesis/hiccups.ts';
export type { HiccupOptions } from '../sim/faults/nemesis/hiccups.ts';
export {
  duplicatingLinks,
  flappingLinks,
  lossyLinks,
  reorderingLinks,
  slowLinks,
} from '../sim/faults/nemesis/links.ts';
export type {
  LinkOptions,
  LossyLinksOptions,
  SlowLinksOptions,
  DuplicatingLinksOptions,
  ReorderingLinksOptions,
} from '../sim/faults/nemesis/links.ts';
export { partitions } from '../sim/faults/nemesis/partitions.ts';
export type { PartitionKinds, PartitionsOptions } from '../sim/faults/nemesis/partitions.ts';
export { leaderChurn } from '../sim/faults/nemesis/leader-churn.ts';
export type { LeaderChurnOptions } from '../sim/faults/nemesis/leader-churn.ts';
export { raftFaults } from '../sim/faults/nemesis/raft-faults.ts';
export type { RaftFaultsOptions } from '../sim/faults/nemesis/raft-faults.ts';
export { pauses } from '../sim/faults/nemesis/pauses.ts';
export type { PausesOptions } from '../sim/faults/nemesis/pauses.ts';
export { storm } from '../sim/faults/nemesis/storm.ts';
export type { Span, StormKind, StormOptions } from '../sim/faults/nemesis/storm.ts';
export { faultPhaseUsOf } from '../sim/plan.ts';
export { hosts, matched, selected } from '../sim/faults/targets.ts';

/* The testbed: properties. */
export {
  barrierProperties,
  evidence,
  invariant,
  isolation,
  linearizable,
  lockProperties,
  processAlive,
  progress,
  property,
  raftSafety,
} from '../properties/index.ts';
export type {
  InvariantCheck,
  InvariantOptions,
  IsolationLevel,
  Evidence,
  Finding,
  Model,
  Property,
  Violation,
} from '../properties/index.ts';

/* The testbed: write protocols, faults and properties of your own, and run single seeds. */
export type { RunHosts } from '../properties/run/hosts.ts';
export type {
  RunRecord as FullRunRecord,
  LogColumns,
  MessageColumns,
  ObservedStep,
  RecordedFault,
  AnyRunRecord as RunRecord,
  StepColumns,
} from '../properties/run/run-record.ts';
export type { Counters, Counts } from '../reports/result/counts/counters.ts';
export type { Histogram } from '../reports/result/counts/histogram.ts';
export type { Measure, Measures } from '../reports/result/counts/measures.ts';
export type { FaultData, FaultData as FaultInForce } from '../reports/result/tally.ts';
export type { Beside, Explanation, Wait } from '../reports/timeline/explanation.ts';
export type {
  Timeline as Story,
  TimelineRule as StoryRule,
  TimelineStep as StoryStep,
} from '../reports/timeline/step.ts';
export type { ToldDeviation } from '../sim/explore/witness.ts';
export type { ConnectedPorts, ConnectedProcess, Connection } from '../sim/streams/connected-process.ts';
export { exactly } from './engine/author/exactly.ts';
export type { ExactTrigger } from './engine/author/exact-trigger.ts';
export type { ExactFault, ExactMessage, ExactOperation, ExactRun } from './engine/author/exactly.ts';
export type { CoverageGoal as Reach } from './engine/author/coverage-goal.ts';
export type {
  Afterwards,
  Ask,
  ClientPlan,
  ClientProcess,
  Done,
  PlannedOperation,
  Range,
  Scenario,
  ScenarioPlan,
  ScenarioSpec,
  System,
  Waits,
  Workload,
  WorkloadContext,
  WrittenSpec,
} from './engine/author/scenario.ts';
export { protocol } from './engine/author/protocol.ts';
export type { Protocol, ProtocolFoldSpec, ProtocolPorts, ProtocolProcess } from './engine/author/protocol.ts';
export { inRounds } from './engine/rounds/in-rounds.ts';
export type { RoundsOptions } from './engine/rounds/in-rounds.ts';
export { withConnections } from './engine/author/with-connections.ts';
export type { ConnectedClient, ConnectedSystem } from './engine/author/with-connections.ts';
export { acrossGroups, mix } from './engine/author/workload.ts';
export type { Mix, MixOptions } from './engine/author/workload.ts';
export type { Bounds as ExplorationBounds } from './engine/explore/bounds.ts';
export { explore } from './engine/explore/explore.ts';
export type { Exploration } from './engine/explore/explore.ts';
export type { Violating as ExploredViolation } from './engine/explore/explorer.ts';
export { ScenarioError } from './engine/input/scenario-error.ts';
export { inMacrotask } from './engine/run/macrotask.ts';
export type * from './engine/run/run-contract.ts';
export { RunRecorder } from './engine/run/run-recorder.ts';
export { runAloud as runSeed } from './engine/run/run-aloud.ts';
export { verifySeed } from './engine/run/verify-run.ts';
export type { Verification } from './engine/run/verify-run.ts';
export type { Envelope, Observation } from '../core/observe.ts';
export type { Codec, Ports, Process, Random } from '../core/ports.ts';
export type { DamageKind } from '../sim/disk/damage.ts';
export type {
  DrawContext,
  EpisodeDraft,
  Fault,
  FaultControl,
  Nemesis,
  Selectors,
} from '../sim/faults/faults.ts';
export type { AnsweredRequest } from '../sim/faults/request-match.ts';
export type { CallToRepeat } from '../core/ports.ts';

/* The testbed: record and check the history of a running system. */
export { FaultProxy } from './engine/recording/fault-proxy.ts';
export type { FaultProxyOptions, ProxyFaults, ProxyWay } from './engine/recording/fault-proxy.ts';
export { recordHistory } from './engine/recording/record-history.ts';
export type {
  RecordedClient,
  RecordedHistory,
  RecordedModel,
  RecordOptions,
} from './engine/recording/record-history.ts';
export { RecordingError } from './engine/recording/recording-error.ts';
export type { RecordingCode } from './engine/recording/recording-error.ts';
export { expectLinearizable, LinearizabilityError } from './testing/expect-linearizable.ts';
export type {
  ExpectLinearizableOptions,
  CheckedHistory as JudgedHistory,
} from './testing/expect-linearizable.ts';

/* The testbed: check the state at the end. */
export { atEnd } from './engine/author/at-end.ts';
export type { AtEndOptions } from './engine/author/at-end.ts';
export type { AtEndProperty } from './engine/author/at-end.ts';
