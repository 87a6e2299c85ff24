# The exports that the pages of the manual name, by entry point.

stormglass: >
  Afterwards AllDoneOptions AnswerOptions AnsweredRequest Answers Ask AtEachStepOptions AtEndOptions
  AtEndProperty AtMostHoldersOptions AtMostOnceOptions AtomicCallsOptions BalancerOptions BarrierOptions
  Beside CallContext CallFields CallToRepeat CallsOptions CardOptions CatalogueEntry Client ClientPlan
  ClientProcess Codec CommandAnswer CommandCall CommandStub ComputeHeaders ConnectedClient ConnectedPorts
  ConnectedProcess ConnectedSystem Connection ConnectionOptions ConvergesOptions Counters Counts DamageKind
  DeploymentOptions DiscoveredOptions Done DrawContext ElectionOptions Envelope Environment EpisodeDraft
  Evidence ExactFault ExactMessage ExactOperation ExactRun ExpectHoldsOptions ExpectLinearizableOptions
  Explanation Exploration ExplorationBounds ExploredViolation Fault FaultControl FaultData FaultInForce
  FaultProxy FaultProxyOptions Finding FollowUpRun FullRunRecord Group GroupDraws GroupOptions HeadersOption
  HealthCheckOption HealthyOptions HiccupOptions Histogram InOrderOptions InSequenceOptions InvariantCheck
  InvariantOptions IsolationLevel JudgedHistory LinearizabilityError LinkOptions LockOptions LogColumns
  LostUpdatesOptions Mail Measure Measures MemberChangesOptions MessageColumns Mix MixOptions Model
  MongodbOptions Nemesis Note NothingLostOptions Observation ObservedStep Only OpenApiOptions
  OutgoingRequest OwnRun PartitionKinds PlannedOperation Ports PostgresOptions Process ProductionOptions
  Property Protocol ProtocolFoldSpec ProtocolPorts ProtocolProcess ProxyFaults ProxyWay RaftFaultsOptions
  RaftOptions RaftReplica Random Range Reach ReadMessage RecordOptions RecordedClient RecordedFault
  RecordedHistory RecordedModel RecordedOptions RecordingCode RecordingError RedisOptions RepeatOptions
  ReplicaConfiguration ReplicaDraws ReplicaMessage ReplicaParts ReplicaSpec ReplicaSystem RoundsOptions
  RouteValues RunCounts RunHosts RunOptions RunRecord RunRecorder Scenario ScenarioError ScenarioPlan
  ScenarioSpec SecretValueOptions SeedResult Selectors SentinelOptions Service ServicesOptions
  ServicesOptionsWithClient SetupJob SlowStatementOptions SmtpOptions Span StepColumns StormKind Story
  StoryRule StoryStep StubAnswer StubOptions StubRequest SuspicionRules System ToldDeviation TracedEvent
  TransactionCallsOptions Variation Verification Violation Wait Waits WarningOptions WarningRules Workload
  WorkloadContext WrittenSpec acrossGroups allDone atEachStep atEnd atMostHolders atMostOnce atomicCalls
  balancer barrierProperties barrierScenario builtInReaches calls catalogue checkNotes childKills
  clientFaults clientScenario combined converges crashes damage deployments discovered diskStalls
  dnsFailures driftingClocks duplicatingLinks electionScenario evidence exactly expectAtomic expectHolds
  expectLinearizable explore faultPhaseUsOf flappingLinks fromResponse fsyncErrors fsyncStalls fullDisks
  group healthy hiccups hosts inMacrotask inOrder inRounds inSequence invariant isolatedStalledLeaders
  isolation jumpingWallClocks lateAnswers leaderChurn linearizable lockProperties lockScenario lossyLinks
  lostAnswers lostUpdates majorityRestarts matched memberChanges minorityRestarts mix mongodb newAddresses
  nothingLost openApi outages partitions pauses plantedScenario postgres processAlive production progress
  property protocol raftFaults raftSafety raftScenario readErrors recordHistory recorded redis
  reorderingLinks repeatedCalls replica replicaGroups resets rottingSnapshots runSeed scenario secretValue
  selected sentinel serveScenario services silentConnections slowLinks slowStatements smtp splitWrites
  standardChaosLasting startTrouble storm stub suspicions transactionCalls variedScenario verifySeed
  warnings withConnections writeErrors

stormglass/core: >
  AppendReply CallToRepeat Change Client Codec Disk DiskError Entry Envelope Group GroupLimits KeyChange
  KeyEntry LockChange Observation Operation Ports Process RaftOptions Random RegisterValue ReplicaMessage
  Request Sent VoteReply WatchSubject createMachine limits raftRules timings

stormglass/fast-check: >
  MachineArguments MachineScenarioOptions MergeRegistration PlannedRun counterexample holds machineScenario
  planArbitrary reduce sizeOf triedMerges

stormglass/host: >
  ArgumentOf ArrivalOutcome ArriveOptions BackupOptions BackupResult BarrierEntry BarrierOptions
  CampaignOptions Change CommandOptions Commands Completion ConnectOptions FileDisk GroupBarrier GroupClient
  GroupLimits GroupMember GroupMembers GroupStatus GroupStream Held HostDisk HostError HostErrorCode
  HostOptions Invariants JoinOptions KeyChange KeyEntry LastCommand Leader Leadership LeaveOptions Listing
  LockChange LockError LogEntry MachineClient MemberChange MemberStatus NetworkOptions OperationError
  Queries ReadStore RefusalOptions RegisterOptions ReplicaStatus RestoreOptions RunningReplica StartOptions
  StateMachine StateMachineSpec Stopped Store SurveyOptions SyncEnded TlsFiles Unchecked WatchOptions
  WatchSubject WithLockOptions WriteOptions backUpGroup groupStatus joinGroup restoreGroup startReplica
  stateMachine

stormglass/notes: >
  ArrivalNoteOptions BarrierNoteOptions GrantNoteOptions HolderNoteOptions NotedEntry NotedToken
  RaftNoteOptions SyncReplica WriteNoteOptions barrier lock raft record sometimes syncReplica

stormglass/sim: >
  DamageKind DrawContext EpisodeDraft Fault FaultControl Nemesis Selectors When World WorldPlan WorldSpec
  faultPhaseUsOf lockstep plainCodec

stormglass/properties: >
  About AcquireValue Ahead AllDoneOptions AlsoKnown AnyModel Assumption AtMostHoldersOptions
  AtMostOnceOptions BadFirstValue BadModel BadOperation BarrierMember BarrierNow BarrierOp BarrierRequest
  BarrierState BarrierTerms BarrierTree BarrierValue BuiltInModels CasRegisterOp CasRegisterState
  CasRegisterValue CheckOptions CheckResult CommittedLog ConvergesOptions Counted CountedState CounterOp
  CounterValue Either EnqueueInterval EtcdCondition EtcdPutStep EtcdRangeStep EtcdRequest EtcdResponse
  EtcdShownKey EtcdStepResult EtcdTransactionRequest EtcdTransactionStep EtcdValue Evidence Fail FailNotes
  FencedMutexOp FencedMutexState FencedMutexValue FieldNames Finding FirstValue FirstValueRules
  FittingModels FoldSpec FoldStep Group GroupFacts Guarantee GuaranteeResult Handler Handlers HindsightRules
  HistoryCheck HistoryCheckOptions HistoryError HistoryErrorCode HistoryEvent HistoryFormat HistoryLayout
  HistoryLimits HistoryReadOptions HistoryReader HistoryRecorder HistoryRules HistoryVerdict
  HistoryWriteOptions HowFar HowFarOptions InOrderOptions InSequenceOptions InvariantCheck InvariantOptions
  IsolationLevel Item JudgedCount Keyed KvOp KvState KvValue LeasedLockOp LeasedLockOptions LeasedLockState
  LinearizabilityProperty Linearizable LinearizablePrefix LockCase LockHolding LockOp LockRequest LockState
  LockValue LockWaiter LogBook LostUpdatesOptions MergeValue Merges MessageReceived MessageSent Model
  ModelName MutexOp Need NodeLog NondeterministicSpec NotLinearizable Note NoteNames NoteOptions NotesCheck
  NothingLostOptions ObservationReference OpOf Operation Owned ParsedHistory PossibleStates Presence
  Property Put QueueOp QueueState QueueValue Queued Reaches RecordedOperation ReentrantMutexOp
  ReentrantMutexState RegisterOp RegisterState RegisterValue Rotation RunFacts SearchHints SemaphoreOp
  SemaphoreState SequentialOptions SequentialResult SessionGuarantees SetOp SetState SetValue SiblingClock
  SiblingStrategy SiblingValue SiblingsOp SiblingsReply SiblingsState Side StackOp StackState StackValue
  Standing StreamedViolation Suspicion SuspicionAdvice TextPlace ThrownError TransactionStep TransactionsOp
  TransactionsState TransactionsValue Undecided UnknownModel UnorderedQueueOp UnorderedQueueState
  UnorderedQueueValue UnorderedQueued ValueOf VersionedAnswer VersionedRegisterOp VersionedRegisterState
  VersionedRegisterValue Violation Waited Watch WatchContext Watchers WrongAnswer allDone anyRegister
  atMostHolders atMostOnce barrier barrierNotEarly barrierNotLate barrierOneOutcome barrierProperties
  barrierWithSessionsOf builtInModels casRegister cascadeOrder causality changeAnswers checkLinearizable
  checkNotes checkSequential checkSessionGuarantees checkedCount committedDurable configurationOrder
  converges countCheckedOperations counter deadlineNotLate electionSafety etcd evidence exactlyOnce
  fencedMutex fencingMonotonic fifoGrants guaranteeNames guessModel historyLimits historyLines howFar
  inOrder inSequence invariant isolation kv leaderAppendOnly leaderCompleteness leaseNotEarly leaseNotLate
  leasedLock leasedLockOf limitsExact linearizable lock lockExclusion lockProperties lockWithSessionsOf
  logMatching lostUpdates mergeLaws modelNamed modelNames modelOf monotonic mutex noLateGrant
  noLockAfterAbort noStaleWrite nondeterministic nothingLost ownedMutex parseHistory perGroup processAlive
  progress property queue raftSafety reentrantMutex reentrantMutexOf register registersAsKeyValue routed
  semaphore semaphoreOf set siblings stack startingWith stateMachineSafety transactions unorderedQueue
  versionedRegister voteOnce waitNotEarly workStarts workUnderLease writeHistory

stormglass/vitest-reporter: >
  default
