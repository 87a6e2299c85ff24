/**
 * The main entry of the package. It begins with the testbed, on which the rest is built.
 *
 * **The testbed** runs a system under seeded faults, and checks its properties:
 *
 * ```ts
 * export default scenario({
 *   name: 'split',
 *   nodes: 3,
 *   clients: 2,
 *   durationMs: 10_000,
 *   process: replica(),
 *   workload: mix({ put: 1, get: 2 }),
 *   faults: [partitions(), crashes()],
 *   properties: [...raftSafety, linearizable('register')],
 * });
 * ```
 *
 * - **The scenario:** {@link scenario}. The built-in ones are the {@link catalogue}.
 * - **The system:** {@link replica} is the built-in Raft, and {@link protocol} makes one of your own.
 * - **Load:** {@link mix}.
 * - **Faults:** {@link crashes}, {@link pauses}, {@link partitions}, or the mix {@link raftFaults}.
 * - **Properties:** {@link raftSafety} has election safety and log matching, and {@link lockProperties} has
 *   fencing monotonicity. {@link linearizable} checks the clients' history, and {@link property} makes your
 *   own.
 * - **Running it:** {@link runSeed}, or {@link expectHolds} in Vitest or Jest.
 *
 * **Your own programs** run on the same simulated hosts:
 *
 * - **Ready-made scenarios:** {@link raftScenario}, {@link lockScenario}, {@link electionScenario},
 *   {@link barrierScenario}.
 * - **Any Node program:** {@link services}, with the load {@link calls} and the assertions of {@link atEnd}.
 * - **Servers:** {@link postgres}, {@link mongodb}, {@link redis}, {@link sentinel}, {@link smtp},
 *   {@link stub}, {@link balancer}.
 *
 * **A backend** is tested without assertions:
 *
 * - **Load:** {@link discovered}, {@link openApi}, {@link recorded}.
 * - **Faults:** {@link production} chooses them.
 * - **Checks:** {@link healthy}, {@link atomicCalls}, {@link lostUpdates}.
 *
 * docs/reference/exports.md lists the rest. Single checkers of the Raft and the models of histories belong to
 * {@link "stormglass/properties"}.
 *
 * @module stormglass
 */

/* The testbed: define a scenario, and run it in a test. */
export { scenario } from './programs/scenario.ts';
export { expectHolds } from './testing/vitest.ts';
export type { ExpectHoldsOptions } from './testing/vitest.ts';

/* The testbed: the built-in Raft. */
export { catalogue } from './catalogue/index.ts';
export { variedScenario } from './catalogue/varied.ts';
export type { Variation } from './engine/project/variation.ts';
export { plantedScenario } from './bugs/programs/planted-scenario.ts';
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
export type { AnswerOptions } from '../sim/faults/nemesis/answers.ts';
export { repeatedCalls } from '../sim/faults/nemesis/repeated-calls.ts';
export type { RepeatOptions } from '../sim/faults/nemesis/repeated-calls.ts';
export type { Only } from '../sim/faults/nemesis/only.ts';
export { resets, silentConnections, splitWrites, startTrouble } from '../sim/faults/nemesis/connections.ts';
export type { ConnectionOptions } from '../sim/faults/nemesis/connections.ts';
export { dnsFailures, newAddresses } from '../sim/faults/nemesis/names.ts';
export { childKills } from '../sim/faults/nemesis/children.ts';
export { clientFaults } from '../sim/faults/nemesis/clients.ts';
export { driftingClocks, jumpingWallClocks } from '../sim/faults/nemesis/clocks.ts';
export { crashes, majorityRestarts, minorityRestarts, outages } from '../sim/faults/nemesis/crashes.ts';
export { deployments } from '../sim/faults/nemesis/deployments.ts';
export type { DeploymentOptions } from '../sim/faults/nemesis/deployments.ts';
export { diskStalls, readErrors, writeErrors } from '../sim/faults/nemesis/disk-io.ts';
export { damage, fsyncErrors, fullDisks, rottingSnapshots } from '../sim/faults/nemesis/disk-trouble.ts';
export { fsyncStalls, isolatedStalledLeaders } from '../sim/faults/nemesis/disks.ts';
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
export type { LinkOptions } from '../sim/faults/nemesis/links.ts';
export { partitions } from '../sim/faults/nemesis/partitions.ts';
export type { PartitionKinds } from '../sim/faults/nemesis/partitions.ts';
export { leaderChurn } from '../sim/faults/nemesis/leader-churn.ts';
export { raftFaults } from '../sim/faults/nemesis/raft-faults.ts';
export type { RaftFaultsOptions } from '../sim/faults/nemesis/raft-faults.ts';
export { pauses } from '../sim/faults/nemesis/pauses.ts';
export { storm } from '../sim/faults/nemesis/storm.ts';
export type { Span, StormKind } from '../sim/faults/nemesis/storm.ts';
export { faultPhaseUsOf } from '../sim/plan.ts';
export { hosts, matched, selected } from '../sim/faults/targets.ts';

/* The testbed: properties. */
export {
  allDone,
  atMostHolders,
  atMostOnce,
  barrierProperties,
  checkNotes,
  converges,
  evidence,
  inOrder,
  inSequence,
  invariant,
  isolation,
  linearizable,
  lockProperties,
  lostUpdates,
  nothingLost,
  processAlive,
  progress,
  property,
  raftSafety,
} from '../properties/index.ts';
export type {
  AllDoneOptions,
  InvariantCheck,
  InvariantOptions,
  IsolationLevel,
  ConvergesOptions,
  AtMostHoldersOptions,
  AtMostOnceOptions,
  Evidence,
  Finding,
  InOrderOptions,
  InSequenceOptions,
  LostUpdatesOptions,
  Model,
  Note,
  NothingLostOptions,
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

/* Your own programs: a Raft, a lock, an election or a barrier. */
export { raftScenario } from './programs/own-raft/raft-scenario.ts';
export type { RaftOptions, RaftReplica } from './programs/own-raft/options.ts';
export type { ReadMessage, ReplicaMessage } from './programs/messages/translation.ts';
export { barrierScenario, electionScenario, lockScenario } from './programs/card/card-scenario.ts';
export type { BarrierOptions, CardOptions, ElectionOptions, LockOptions } from './programs/card/options.ts';

/* Your own programs: any services, with their load and their servers. */
export { atEnd } from './engine/author/at-end.ts';
export type { AtEndOptions } from './engine/author/at-end.ts';
export type { AtEndProperty } from './engine/author/at-end.ts';
export { calls } from './programs/services/clients/calls.ts';
export { transactionCalls } from './programs/services/clients/transaction-calls.ts';
export type { TransactionCallsOptions } from './programs/services/clients/transaction-calls.ts';
export type { CallContext, CallFields, CallsOptions } from './programs/services/clients/calls.ts';
export { combined } from './programs/services/clients/combined.ts';
export * from './programs/servers/balancer.ts';
export * from './programs/each-step/at-each-step.ts';
export * from './programs/servers/group.ts';
export * from './programs/servers/mongodb.ts';
export * from './programs/servers/postgres.ts';
export * from './programs/servers/redis.ts';
export * from './programs/servers/sentinel.ts';
export * from './programs/servers/smtp.ts';
export * from './programs/servers/stub.ts';
export { services } from './programs/services/services.ts';
export type {
  Client,
  Environment,
  Service,
  ServicesOptions,
  ServicesOptionsWithClient,
  SetupJob,
} from './programs/services/services.ts';
export type { ComputeHeaders, HeadersOption, OutgoingRequest } from './programs/services/clients/signing.ts';
export type { CommandAnswer, CommandCall, CommandStub } from '../sim/programs/index.ts';

/* Backends, which are tested without assertions. */
export { atomicCalls } from './backends/atomic/atomic-calls.ts';
export type { AtomicCallsOptions } from './backends/atomic/plan/options.ts';
export { healthy } from './backends/production/healthy.ts';
export type { HealthCheckOption, HealthyOptions } from './backends/production/healthy.ts';
export { warnings } from './backends/production/warnings.ts';
export type { WarningOptions, WarningRules } from './backends/production/warnings.ts';
export { warnings as suspicions } from './backends/production/warnings.ts';
export type { WarningRules as SuspicionRules } from './backends/production/warnings.ts';
export { production } from './backends/production/production.ts';
export type { ProductionOptions } from './backends/production/production.ts';
export { openApi } from './backends/open-api/open-api.ts';
export type { OpenApiOptions } from './backends/open-api/open-api.ts';
export { discovered } from './backends/discovered/discovered.ts';
export { fromResponse } from './backends/discovered/given-values.ts';
export type { RouteValues } from './backends/discovered/given-values.ts';
export type { DiscoveredOptions } from './backends/discovered/options.ts';
export { recorded } from './backends/recorded/recorded.ts';
export type { RecordedOptions } from './backends/recorded/recorded.ts';
export { secretValue } from './programs/services/secret-value.ts';
export type { SecretValueOptions } from './programs/services/secret-value.ts';
export { expectAtomic } from './testing/backends/expect-atomic.ts';
export { clientScenario } from './programs/public-client/scenarios.ts';
export { serveScenario } from './backends/serve/scenario.ts';
