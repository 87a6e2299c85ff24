/** The options of a replica, and a check of its limits. */
import { CoreError, limits as operatorLimits, requireNumbers, timings } from '../errors.ts';
import type { CoreErrorCode } from '../errors.ts';
import type { Machine } from '../machine/contract.ts';
import type { Deadlines } from '../machine/deadlines.ts';
import type { ConflictConfiguration } from '../machine/siblings/strategies.ts';
import type { StateMachine } from '../machine/user/definition.ts';
import type { Execute } from '../machine/user/execute.ts';
import type { ReadRules } from '../machine/user/reads.ts';
import type { MachineId } from '../machine/user/versions.ts';
import type { Wish } from '../raft/members.ts';
import type { RaftRules } from '../raft/rules.ts';
import type { RaftLimits, RaftTimings } from '../raft/options.ts';
import type { Hosts } from '../raft/sleeper.ts';
import type { SilenceRules } from './silent-waiters.ts';
import type { Supervisor } from './supervisor.ts';
import type { WatchRules } from './watches.ts';
import type { Sizes } from '../sizes.ts';
import type { DiscardedTail } from '../wal/contract.ts';

/** The log must have room for this many entries besides its reserve. */
const usableEntriesMin = 16;

/** The rest of the largest snapshot is for sessions, locks and barriers. */
export const quotaBytesMax = (operatorLimits.snapshotBytes / 8) * 7;

/** Knows where members are. Worlds have none: there, a number is enough to reach a server. */
export interface MemberHosts {
  /** Where the founders are, as text for this host alone (host/member-list.ts). */
  readonly founders: string;
  /** Replicas that have taken part. */
  met(): readonly number[];
  /** Why the group cannot have these members now, or `null`. */
  refusal(wish: Wish): CoreErrorCode | null;
  /** Why the log cannot take an entry of this level (core/level.ts) now, or `null`. */
  refusalOfLevel?(level: number): CoreErrorCode | null;
  /** For each member, whether it can run this version of the user's machine; `null`: unknown. @internal */
  haveMachine?(id: MachineId, logsOutcomes: boolean): readonly (boolean | null)[];
}

/** All options have defaults. */
export interface ReplicaOptions {
  /**
   * Replaces the core's own machine of keys, locks and sessions, to plant a bug. It must encode commands as
   * `createMachine()` does. For a machine of your application, see `stateMachine()`.
   */
  readonly machine?: (group: number) => Machine;
  /** The user's machine, which runs inside the core's. @internal */
  readonly stateMachine?: StateMachine | undefined;
  /** Simulations replace it to watch the user's functions. @internal */
  readonly execute?: Execute;
  /** With it, the user's functions wait until the host calls `Replica.runCalls`. @internal */
  readonly supervisor?: Supervisor | undefined;
  /** Replaced to plant mistakes. @internal */
  readonly readRules?: ReadRules;
  /**
   * How to treat concurrent values. It must be the same on all replicas. A machine from `machine` ignores it.
   */
  readonly conflicts?: ConflictConfiguration;
  /**
   * The hosts that found a group whose members may change. Other servers stand by, and join when the group
   * takes them. A replica that joins may know none. If missing, all servers are members for ever: older
   * versions, which may run beside this one on real hosts, ignore changes.
   */
  readonly founders?: readonly number[];
  readonly memberHosts?: MemberHosts;
  /**
   * Whether clients that have asked for the members are told of each later change, so that they can follow
   * them (default: only with `memberHosts`).
   */
  readonly announcesMembers?: boolean;
  /** Lets an idle group sleep, on hosts that watch each other (core/groups/host.ts). */
  readonly hosts?: Hosts | undefined;
  readonly rules?: RaftRules;
  readonly timings?: Partial<RaftTimings>;
  readonly limits?: Partial<RaftLimits>;
  /** Applied entries between two snapshots (default: 1,000, and more as the state grows). */
  readonly snapshotEveryEntries?: number;
  /** Bytes of a snapshot that the replica encodes before it handles messages again (default 256 KiB). */
  readonly snapshotSliceBytes?: number;
  /** Entries kept in the log before a snapshot, for followers that are slightly behind. */
  readonly entriesKeptBehindSnapshot?: number;
  /** Bound of the clocks' drift that deadlines and leases of leaders allow for, in parts per million. */
  readonly rhoPpm?: number;
  /**
   * Whether a leader answers reads without asking the others, while its lease lasts (default: no, each batch
   * of reads costs a round of heartbeats). If a clock drifts more than `rhoPpm`, or stands still while its
   * machine is suspended, such a read may miss the newest writes. All replicas need the same `timings`.
   */
  readonly leaseReads?: boolean;
  /**
   * Changes that the replica keeps for watches that are behind (default 10,000). A long value counts once
   * more for each 4,096 characters.
   */
  readonly watchHistory?: number;
  /**
   * While this replica leads, it refuses writes that take all keys and values above this many bytes: 1 to
   * 3.5 GiB. On real hosts the default depends on the memory. Simulated replicas have no default.
   */
  readonly quotaBytes?: number;
  /** The quota without `quotaBytes`. It changes as other replicas of the process grow. @internal */
  readonly defaultQuota?: () => number;
  /** Hears what recovery has cut from the log. An observation would change the hashes of runs. @internal */
  readonly onDiscarded?: (tail: DiscardedTail) => void;
  /** Seeds shrink them. A machine from `machine` ignores them. @internal */
  readonly sizes?: Sizes;
  /** Replaced to plant mistakes. @internal */
  readonly watchRules?: WatchRules;
  /** Replaced to plant mistakes. @internal */
  readonly silenceRules?: SilenceRules;
  /** Whether each change of a key is an observation, `keyChanged`, for properties that need it. */
  readonly emitsKeyChanges?: boolean;
  /** Creates the deadlines of one boot; replaced to plant mistakes. */
  readonly deadlines?: (rhoPpm: number) => Deadlines;
}

/**
 * @throws CoreError BAD_CONFIGURATION for limits with which a group could do nothing, or would be LOG_FULL
 *   for ever
 */
export function requireLimits(options: ReplicaOptions, voters: number): void {
  const limits = { ...operatorLimits, ...options.limits };
  const snapshotEvery = options.snapshotEveryEntries ?? operatorLimits.snapshotEveryEntries;
  const wrong = (what: string): CoreError =>
    new CoreError('BAD_CONFIGURATION', `${what}.`, 'Change the limits of the replica.');
  const joins = options.founders?.length === 0;
  if ((voters < 1 && !joins) || voters > limits.clusterSize) {
    throw new CoreError(
      'BAD_CONFIGURATION',
      `A group has 1 to ${limits.clusterSize} voters; got ${voters}.`,
      'Change the number of servers.',
    );
  }
  if (options.machine !== undefined && options.stateMachine !== undefined) {
    const what = 'The option replica.machine replaces the part of the core that runs a state machine.';
    throw new CoreError('BAD_CONFIGURATION', what, 'Give only one of the two machines.');
  }
  const { leaseReads = false, rhoPpm = 0 } = options;
  if (leaseReads && !(rhoPpm >= 0 && rhoPpm < 1_000_000))
    throw wrong(`a drift of ${rhoPpm} ppm is not between 0 and 999,999, which leases of leaders need`);
  const { snapshotEveryEntries, entriesKeptBehindSnapshot } = options;
  requireNumbers({ snapshotEveryEntries, entriesKeptBehindSnapshot, rhoPpm });
  requireNumbers(options.timings);
  requireNumbers(options.limits);
  if (limits.uncompactedEntries - limits.reservedEntries < usableEntriesMin) {
    throw wrong(
      `${limits.uncompactedEntries} uncompacted entries, of which ${limits.reservedEntries} in reserve, leave fewer than ${usableEntriesMin}`,
    );
  }
  if (limits.pendingProposals <= limits.reservedProposals) {
    throw wrong(
      `${limits.pendingProposals} pending proposals are not more than the ${limits.reservedProposals} in reserve`,
    );
  }
  const least = Math.min(
    ...[limits.batchEntries, limits.batchBytes, limits.windowAppends, limits.windowBytes],
    ...[limits.snapshotChunkBytes, limits.snapshotWindowChunks, limits.uncommittedBytes, snapshotEvery],
    limits.pendingReads,
  );
  if (!(least >= 1))
    throw wrong(
      'batch, windows, chunk, uncommitted bytes, pending reads and snapshot interval are at least 1',
    );
  const { electionMinUs, electionMaxUs } = { ...timings, ...options.timings };
  if (!(electionMinUs < electionMaxUs))
    throw wrong(`electionMinUs (${electionMinUs}) must be below electionMaxUs (${electionMaxUs})`);
  for (const name of ['watchHistory', 'snapshotSliceBytes', 'quotaBytes'] as const) {
    const value = options[name] ?? 1;
    if (!Number.isSafeInteger(value) || value < 1)
      throw wrong(`${name} is a whole number from 1; got ${value}`);
  }
  if ((options.quotaBytes ?? 0) > quotaBytesMax)
    throw wrong(`quotaBytes is at most ${quotaBytesMax}; got ${options.quotaBytes}`);
  if (limits.snapshotChunkBytes > operatorLimits.messageBytes / 2) {
    throw wrong(
      `a chunk of ${limits.snapshotChunkBytes} bytes does not fit a message of ${operatorLimits.messageBytes}`,
    );
  }
}
