/**
 * The parts of the built-in Raft that a scenario can replace. `raftRules` are its decisions, one small pure
 * function each: spread them, and replace one to see what breaks. `createMachine()` makes the state machine
 * that it replicates.
 *
 * @module stormglass/core
 */
export type { Request } from './client-messages.ts';
export type { ReplicaMessage } from './codec.ts';
export { limits, timings } from './errors.ts';
export type { Group } from './groups/host.ts';
export type { Change, KeyChange, LockChange, WatchSubject } from './machine/change.ts';
export type { Command } from './machine/commands.ts';
export type { Machine } from './machine/contract.ts';
export { createMachine } from './machine/machine.ts';
export type { Operation } from './machine/operations.ts';
export type { KeyEntry } from './machine/queries.ts';
export type { RegisterValue } from './machine/registers/registers.ts';
export type { GroupLimits } from './machine/settings/operations.ts';
export type { Envelope, Observation } from './observe.ts';
export { DiskError } from './ports.ts';
export type { CallToRepeat, Codec, Disk, Ports, Process, Random } from './ports.ts';
export type { Entry } from './raft/entry.ts';
export type { AppendReply, VoteReply } from './raft/messages.ts';
export type { RaftOptions } from './raft/options.ts';
export { raftRules } from './raft/rules.ts';

/* The signatures of this entry and of the others need these types. */
export type {
  ChangeRequest,
  ClientMessage,
  Hello,
  MembersRequest,
  ReadRequest,
  Refusal,
  ReplyMessage,
  ReportedMembers,
  TransferRequest,
  Welcome,
} from './client-messages.ts';
export type { ClientOperation } from './client/calls.ts';
export type { Client } from './client/client.ts';
export type { ClientConfig, Following, ReadsAt } from './client/options.ts';
export type { ClientOutputs, Connections, OwnEnded, Sent } from './client/outputs.ts';
export type { CoreErrorCode } from './errors.ts';
export type { GroupMessage } from './groups/host.ts';
export type { GroupsMessage } from './groups/post.ts';
export type { BarrierOperation, BarrierSpec } from './machine/barriers/operations.ts';
export type {
  ExpireCommand,
  KeepAliveCommand,
  OpenCommand,
  RaiseTokensCommand,
  RequestCommand,
  UseMachineCommand,
} from './machine/commands.ts';
export type {
  Applied,
  DeadlineId,
  DeadlineKind,
  DeadlineSink,
  DueDeadline,
  Effects,
  Growth,
  LeaderView,
  Reply,
} from './machine/contract.ts';
export type { Guard, LockOperation } from './machine/locks/operations.ts';
export type { ChangesQuery, Query } from './machine/queries.ts';
export type { EphemeralWrite } from './machine/registers/ephemeral-keys.ts';
export type { RegisterOperation } from './machine/registers/registers.ts';
export type { RegisterRules } from './machine/registers/rules.ts';
export type { MachineRules, StateSection } from './machine/rules.ts';
export type { SessionRules } from './machine/session-rules.ts';
export type { SettingsOperation } from './machine/settings/operations.ts';
export type { Context, SiblingOperation } from './machine/siblings/operations.ts';
export type {
  ConflictConfiguration,
  MergeFunction,
  MergeFunctions,
  PrefixStrategy,
  Strategy,
} from './machine/siblings/strategies.ts';
export type { FunctionCall, UserOperation } from './machine/user/operations.ts';
export type { MemberMessage } from './message-table.ts';
export type {
  DetailObservation,
  OfConnection,
  OpenResources,
  Origin,
  ProgramObservation,
} from './observe-programs.ts';
export type {
  ClientObservation,
  CustomObservation,
  EntryKind,
  FunctionObservation,
  GroupObservation,
  FunctionOutcome,
  KnownObservation,
  MachineObservation,
  ObservationOf,
  OfBarrier,
  OfLock,
  Outcome,
  ReplicaObservation,
  RoundBegan,
  WorldObservation,
} from './observe.ts';
export type { Clock, DiskEntry, FileHandle, Timers, Transport } from './ports.ts';
export type { Members, Wish } from './raft/members.ts';
export type {
  Append,
  Heartbeat,
  HeartbeatReply,
  PreVote,
  PreVoteReply,
  RaftMessage,
  ReadIndex,
  ReadIndexReply,
  Removed,
  Repair,
  Repaired,
  Sleep,
  Snapshot,
  SnapshotChunk,
  SnapshotChunkReply,
  TimeoutNow,
  Vote,
} from './raft/messages.ts';
export type { RaftLimits, RaftTimings } from './raft/options.ts';
export type { LogPacking } from './raft/packed-entries.ts';
export type { Configuration, VoteResult } from './raft/quorum.ts';
export type { RaftRules, SnapshotIdentity } from './raft/rules.ts';
export type { Hosts } from './raft/sleeper.ts';
export type { MemberHosts, ReplicaOptions } from './replica/options.ts';
export type { FileLoss } from './text/file-loss.ts';
export type { KeptLog } from './wal/contract.ts';
