/**
 * The core on a real machine: `startReplica` runs one replica in this process, `GroupClient` talks to a group
 * of them. Only this folder of `core/` uses Node.
 *
 * @module stormglass/host
 */
export { startReplica } from './start.ts';
export type { HostDisk, HostOptions, StartOptions } from './start.ts';
export { stateMachine } from './state-machine.ts';
export type {
  Commands,
  Invariants,
  LastCommand,
  LogEntry,
  Queries,
  ReadStore,
  StateMachine,
  StateMachineSpec,
  Store,
  Unchecked,
} from '../machine/user/definition.ts';
export type { ArgumentOf, CommandOptions, MachineClient } from './client/machine-client.ts';
export type { MachineStatus, ReplicaStatus, RunningReplica, Stopped } from './running-replica.ts';
export type { NetworkOptions, TlsFiles } from './network/network.ts';
export { joinGroup } from './join.ts';
export type { JoinOptions } from './join.ts';
export { restoreGroup } from './folder/restore.ts';
export type { RestoreOptions } from './folder/restore.ts';
export { backUpGroup } from './operator/backup.ts';
export type { BackupOptions, BackupResult } from './operator/backup.ts';
export { groupStatus } from './operator/group-status.ts';
export type { GroupStatus, MemberStatus } from './operator/summary.ts';
export type { SurveyOptions } from './operator/survey.ts';
export { GroupClient } from './client/client-promise.ts';
export type { WriteOptions } from './client/client-promise.ts';
export type { Listing, ListOptions } from './client/listing.ts';
export type { Completion, ConnectOptions } from './client/client-driver.ts';
export type { LeaveOptions } from './client/leave.ts';
export type { RefusalOptions } from './client/lasting-refusals.ts';
export { OperationError } from './client/operation-error.ts';
export type { GroupStream, WatchOptions } from './client/streams.ts';
export type { CampaignOptions, Leadership } from './client/campaign.ts';
export type { Leader } from '../client/election.ts';
export type { Change, KeyChange, LockChange, WatchSubject } from '../machine/change.ts';
export type { BarrierEntry, KeyEntry } from '../machine/queries.ts';
export type { GroupLimits } from '../machine/settings/operations.ts';
export type { GroupMember, GroupMembers } from './client/group-members.ts';
export type { MemberChange } from './member-list.ts';
export { LockError } from './client/held.ts';
export type { Held, WithLockOptions } from './client/held.ts';
export { GroupBarrier } from './client/group-barrier.ts';
export type { ArriveOptions, BarrierOptions, RegisterOptions } from './client/group-barrier.ts';
export type { ArrivalOutcome } from './client/arrivals.ts';
export { FileDisk } from './folder/file-disk.ts';
export type { SyncEnded } from './folder/file-disk.ts';
export { HostError } from './host-error.ts';
export type { HostErrorCode } from './host-error.ts';
