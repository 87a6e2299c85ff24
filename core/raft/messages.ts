/**
 * Messages between the replicas of a group. Every `term` is durable at its sender before the message leaves,
 * except for the asked term of a pre-vote and its echo in a grant.
 *
 * An `append`, `heartbeat`, `snapshotChunk`, `vote` or `preVote` of a lower term is answered with the
 * receiver's own term, so that a replica that once reached a higher term is heard.
 */
import type { Entry } from './entry.ts';

/** Asks whether the receiver would vote for the sender in `term`. */
export interface PreVote {
  readonly type: 'preVote';
  /** The sender's + 1. */
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** A grant echoes the asked term. A refusal has the voter's own. */
export interface PreVoteReply {
  readonly type: 'preVoteReply';
  readonly term: number;
  readonly granted: boolean;
}

/** RequestVote (paper figure 2). It leaves when the candidate's own vote is durable. */
export interface Vote {
  readonly type: 'vote';
  readonly term: number;
  /** The leader asked the candidate to campaign, so the quiet window does not refuse it (thesis 4.2.3). */
  readonly forced: boolean;
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** The answer to a vote request. It leaves when the vote is durable. */
export interface VoteReply {
  readonly type: 'voteReply';
  readonly term: number;
  readonly granted: boolean;
}

/**
 * Answers a candidate that was removed from the group: these are its members (members.ts, `listOfMembers`).
 */
export interface Removed {
  readonly type: 'removed';
  readonly members: readonly number[];
}

/** AppendEntries (paper figure 2): entries after (prevIndex, prevTerm). */
export interface Append {
  readonly type: 'append';
  readonly term: number;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly commit: number;
  /**
   * Rises within a term whenever the leader starts again with this follower. Refusals of earlier epochs are
   * ignored.
   */
  readonly epoch: number;
  /** Contiguous from prevIndex + 1; may be empty (a probe). */
  readonly entries: readonly Entry[];
}

/** Acknowledges entries that are durable, or refuses with a hint where the logs may agree. */
export interface AppendReply {
  readonly type: 'appendReply';
  readonly term: number;
  readonly success: boolean;
  /**
   * The epoch of the refused append. 0 on success, because an acknowledgement is true whenever it arrives.
   */
  readonly epoch: number;
  /** Success: durable and equal to the leader's log up to here. Refusal: the `prevIndex` that was refused. */
  readonly index: number;
  /**
   * Refusal: the last index, not after `prevIndex`, whose term is at most `prevTerm`; and its term. 0, 0 on
   * success.
   */
  readonly hintIndex: number;
  readonly hintTerm: number;
  /** The sender's. After a repair began, acknowledgements of earlier boots no longer count. */
  readonly boot: number;
  /**
   * The sender repairs itself. The leader continues after its entries, but does not count them for a commit.
   */
  readonly repairing: boolean;
}

/** Says who leads and what is committed. It does not check the log. `round` counts up within a term. */
export interface Heartbeat {
  readonly type: 'heartbeat';
  readonly term: number;
  readonly round: number;
  readonly commit: number;
}

/**
 * Echoes the round; 0 if the heartbeat's term was lower, because a round of an earlier term confirms nothing
 * in a later one.
 */
export interface HeartbeatReply {
  readonly type: 'heartbeatReply';
  readonly term: number;
  readonly round: number;
}

/** A heartbeat that asks the follower to sleep until it is needed (sleep.ts). */
export interface Sleep {
  readonly type: 'sleep';
  readonly term: number;
  readonly round: number;
  /** All that is in the leader's log. */
  readonly commit: number;
  /** The leader's. */
  readonly boot: number;
}

/**
 * Tells a follower whose log is complete to campaign at once (thesis 3.10). It is ignored in another term.
 */
export interface TimeoutNow {
  readonly type: 'timeoutNow';
  readonly term: number;
}

/**
 * A follower asks which index its reads must include (thesis 6.4.1). It names no term, because an answer of
 * any leader is true.
 */
export interface ReadIndex {
  readonly type: 'readIndex';
  readonly boot: number;
  readonly id: number;
}

/** The answer, once a quorum has confirmed the leader: the reads may be served when `index` is applied. */
export interface ReadIndexReply {
  readonly type: 'readIndexReply';
  readonly boot: number;
  readonly id: number;
  readonly index: number;
}

/** A part of a snapshot (paper figure 13), for a follower that needs entries that are compacted away. */
export interface SnapshotChunk {
  readonly type: 'snapshotChunk';
  readonly term: number;
  /** The snapshot covers entries up to (index, snapshotTerm). */
  readonly index: number;
  readonly snapshotTerm: number;
  readonly voters: readonly number[];
  /** Bytes of the whole, and their CRC32C. */
  readonly size: number;
  readonly sum: number;
  /** Rises whenever the leader starts again from some offset. */
  readonly attempt: number;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

/** How far the follower holds the snapshot. Its end is acknowledged by an `appendReply`, once installed. */
export interface SnapshotChunkReply {
  readonly type: 'snapshotChunkReply';
  readonly term: number;
  readonly index: number;
  readonly attempt: number;
  /** The end of the chunk that this answers. */
  readonly end: number;
  /** Bytes held from the start; 0 if there are none of this snapshot. */
  readonly held: number;
}

/** A snapshot in memory: the machine's state after `index`, whose entry had `term`. */
export interface Snapshot {
  readonly index: number;
  readonly term: number;
  /** The members as of `index`, as a list (members.ts). */
  readonly voters: readonly number[];
  readonly machine: Uint8Array;
  /** CRC32C of `machine`. Without it, a leader computes it in one step whenever it sends the snapshot. */
  readonly sum?: number;
}

/**
 * The sender has lost what it had acknowledged before `boot`. It repeats this until it gets an answer
 * (repair.ts).
 */
export interface Repair {
  readonly type: 'repair';
  readonly boot: number;
}

/**
 * The repair that began in `boot` is over when the replica's log equals the leader's, durably, up to `index`.
 */
export interface Repaired {
  readonly type: 'repaired';
  readonly term: number;
  readonly boot: number;
  readonly index: number;
}

/** Any message between replicas. */
export type RaftMessage =
  | PreVote
  | PreVoteReply
  | Vote
  | VoteReply
  | Removed
  | Append
  | AppendReply
  | Heartbeat
  | HeartbeatReply
  | Sleep
  | TimeoutNow
  | ReadIndex
  | ReadIndexReply
  | SnapshotChunk
  | SnapshotChunkReply
  | Repair
  | Repaired;
