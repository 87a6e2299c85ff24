/**
 * The core's limits and timings (defaults), and its named errors. An error has a code, says what happened
 * with which value, and what to do next.
 */

/** Protocol timings on the local monotonic clock, in microseconds. */
export const timings = {
  electionMinUs: 150_000,
  electionMaxUs: 300_000,
  heartbeatUs: 50_000,
  preVoteUs: 100_000,
  /** The leader steps down unless a quorum answered since the last check. */
  checkQuorumUs: 300_000,
  /** How long a leader waits after it has sent a whole snapshot before it asks again how much has arrived. */
  snapshotRetryUs: 500_000,
} as const;

/** How long a group has nothing to do before it sleeps, on hosts where groups may. */
export const sleepAfterUs = 1_000_000;

/** Bounds on what the machine holds and accepts. A group can change those in `GroupLimits`. */
const machineLimits = {
  /** The longest key, name or actor. */
  keyBytes: 256,
  valueBytes: 128 * 1024,
  sessions: 1_024,
  /** Numbers of a session that its client has not acknowledged. */
  sessionWindow: 128,
  keys: 10_000,
  /** Locks held at once in a group. */
  locksHeld: 256,
  /** Requests that wait for one lock. */
  lockQueue: 64,
  /** How often an owner may acquire the same lock. */
  lockReentries: 16,
  /** Barriers of a group, and participants of one barrier. */
  barriers: 64,
  barrierParticipants: 256,
  /** Generations of a barrier whose outcome is remembered. */
  barrierOutcomes: 16,
  /** Concurrent values of one key, and client names in its clock. */
  siblings: 16,
  keyActors: 64,
} as const;

/** Bounds on what is held, sent and queued. */
export const limits = {
  ...machineLimits,
  clusterSize: 51,
  /** Requests of one session that wait: as many as all queues and barriers of a group hold by default. */
  sessionWaits:
    machineLimits.locksHeld * machineLimits.lockQueue +
    machineLimits.barriers * machineLimits.barrierParticipants,
  uncompactedEntries: 10_000,
  /** So many of the uncompacted entries are reserved for commands that free resources (keepAlive, close). */
  reservedEntries: 500,
  snapshotEveryEntries: 1_000,
  entriesKeptBehindSnapshot: 200,
  pendingProposals: 128,
  /** So many of the pending proposals are reserved in the same way. */
  reservedProposals: 16,
  commandsPerProposal: 64,
  batchEntries: 64,
  /**
   * A message holds one batch, one entry or one chunk, and stays below this. Real hosts close connections
   * that send larger frames.
   */
  messageBytes: 4 * 1024 * 1024,
  /** The same between replicas. The entry of a user's command has its argument, reads, writes and result. */
  peerMessageBytes: 16 * 1024 * 1024,
  batchBytes: 256 * 1024,
  windowAppends: 16,
  /** Bytes of appends in flight to one follower before the next one waits. */
  windowBytes: 1024 * 1024,
  snapshotChunkBytes: 64 * 1024,
  snapshotWindowChunks: 4,
  /** A larger size in a snapshot's first chunk is refused, because memory for the whole is allocated then. */
  snapshotBytes: 4 * 1024 * 1024 * 1024,
  /** Bytes of uncommitted commands in the leader's log before it refuses more. */
  uncommittedBytes: 16 * 1024 * 1024,
  entryBytes: 1024 * 1024,
  /** Reads outside the log in progress at one replica. */
  pendingReads: 1_024,
  /** Changes that a replica keeps for watches that are behind. */
  watchHistory: 10_000,
  /** Polls of watches that wait at one replica. A quiet watch has up to two. */
  watches: 20_000,
} as const;

/** Bounds and defaults of times that clients choose, in microseconds. */
const machineTimes = {
  /** Length of a lease. */
  leaseTtl: { defaultUs: 10_000_000, minUs: 1_000_000, maxUs: 60_000_000 },
  /** How long a request may wait for a lock. */
  lockWait: { minUs: 0, maxUs: 600_000_000 },
  /** How long a barrier with a timeout waits after its first arrival. */
  barrierTimeout: { defaultUs: 30_000_000, minUs: 100_000, maxUs: 600_000_000 },
  /** Time to live of a session. */
  sessionTtl: { defaultUs: 30_000_000, minUs: 10_000_000, maxUs: 600_000_000 },
} as const;
export const leaseTtl = machineTimes.leaseTtl;
export const lockWait = machineTimes.lockWait;
export const barrierTimeout = machineTimes.barrierTimeout;
/** Time to live of a session in microseconds: default and bounds. */
export const sessionTtl = machineTimes.sessionTtl;

/** All limits of the machine. The property `limits-exact` has a line for each. @hidden */
export type MachineLimit = keyof typeof machineLimits | keyof typeof machineTimes;

/** The codes of `CoreError`. */
export type CoreErrorCode =
  | 'LOG_FULL'
  | 'TOO_MANY_PROPOSALS'
  | 'TOO_MANY_READS'
  | 'UNCOMMITTED_FULL'
  | 'TRANSFERRING'
  | 'BAD_TARGET'
  | 'CHANGING'
  | 'MEMBERS_CHANGED'
  | 'MEMBERS_FIXED'
  | 'NO_VOTERS'
  | 'MEMBER_TWICE'
  | 'TOO_MANY_MEMBERS'
  | 'MEMBER_WAS_REMOVED'
  | 'UNKNOWN_MEMBER'
  /** A member runs an older release, which does not know this request. */
  | 'MEMBER_TOO_OLD'
  /** The leader has never met a member, so it does not know its version. */
  | 'MEMBER_NOT_MET'
  /** The replica was started with another state machine than the log or the request needs. */
  | 'OTHER_MACHINE'
  /** A member does not have the version of the state machine that the group is to run. */
  | 'MEMBER_LACKS_MACHINE'
  | 'LEARNER_BEHIND'
  | 'NO_QUORUM'
  | 'ENTRY_TOO_LARGE'
  /** The write would take the keys and values above the leader's quota. */
  | 'QUOTA_EXCEEDED'
  | 'NOT_LEADER'
  | 'NOT_MEMBER'
  /** The request needs an operator's certificate. */
  | 'NOT_OPERATOR'
  | 'WRONG_GROUP'
  /** This replica no longer has the changes that a watch asks for. */
  | 'WATCH_BEHIND'
  | 'LOG_CORRUPT'
  | 'IDENTITY_LOST'
  | 'SNAPSHOT_CORRUPT'
  | 'DISK_FAILED'
  | 'BAD_CONFIGURATION';

/** An error of the core, with a code that programs can compare. */
export class CoreError extends Error {
  readonly code: CoreErrorCode;
  /** What has happened, without the code. */
  readonly what: string;
  /** The next step for the operator or caller. */
  readonly next: string;
  constructor(code: CoreErrorCode, message: string, next: string) {
    super(`${code}: ${message} ${next}`);
    this.name = 'CoreError';
    this.code = code;
    this.what = message;
    this.next = next;
  }
}

/** @throws CoreError BAD_CONFIGURATION for a value such as NaN, which would pass every check of a bound */
export function requireNumbers(options: object | undefined): void {
  for (const [name, value] of Object.entries(options ?? {})) {
    if (value === undefined || !Number.isNaN(Number(value))) continue;
    throw new CoreError(
      'BAD_CONFIGURATION',
      `${name} must be a number; got ${String(value)}.`,
      `Change ${name}.`,
    );
  }
}
