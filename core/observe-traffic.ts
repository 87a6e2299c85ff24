/**
 * What the messages of a replica show. No process emits these observations: they are read off the simulated
 * network, and go only to the checkers. So they change no hash.
 */

export type AttemptType = 'hello' | 'write' | 'read' | 'transfer' | 'members' | 'change';

/** A watch follows one key, all keys with a prefix, or one lock. */
export interface WatchedNames {
  readonly key?: string;
  readonly prefix?: string;
  readonly lock?: string;
}

/** How replicas treat clients. */
export type TrafficObservation =
  /**
   * A replica got an attempt of a client's request. Copies, and attempts for an earlier boot, are left out,
   * because it must ignore them. `patienceUs`: how long the request allows the replica to wait.
   */
  | {
      kind: 'attemptArrived';
      client: number;
      attempt: number;
      type: AttemptType;
      patienceUs: number;
      watched: WatchedNames | null;
      /** Those that a change of the members asks for. */
      voters?: readonly number[] | undefined;
    }
  /**
   * A replica sent a response, which the network may still lose. `waits`: the final response comes later.
   * `declined`: the replica is busy, or leaves the request to others. `code` is any error. `leader`: the
   * one to which it points the client; −1 if it knows none, and null if this response need not name one.
   */
  | {
      kind: 'attemptAnswered';
      client: number;
      attempt: number;
      how: 'final' | 'waits' | 'declined';
      code: string;
      leader: number | null;
    }
  /**
   * A client sent a command that can renew this session. Null: it sent a `hello`, which may have to come
   * first.
   */
  | { kind: 'renewalTried'; session: number | null }
  /** A replica responded at once to an attempt that was meant for its earlier boot, or to a copy. */
  | { kind: 'staleAttemptAnswered'; client: number; isCopy?: boolean }
  /** A replica that has finished its start got a heartbeat. */
  | { kind: 'heartbeatArrived'; leader: number; term: number };

/** Replication, votes, reads and sessions, in every run. */
export type ProtocolObservation =
  /** A leader sent a round of heartbeats, which it numbers within its term. */
  | { kind: 'roundSent'; term: number; round: number; asksForSleep: boolean }
  /** A follower got a heartbeat of its leader, and confirmed it at once. */
  | { kind: 'leaderConfirmed'; leader: number; term: number }
  /** The response to a heartbeat arrived. */
  | { kind: 'roundAnswered'; follower: number; term: number; round: number }
  /** A leader sent the entries after `prev`. `epoch` rises when it starts again with this follower. */
  | { kind: 'appendSent'; follower: number; term: number; prev: number; epoch: number }
  /**
   * The response to an append arrived. It acknowledges the log up to `index`, or rejects the append with this
   * `prev` and `epoch`. `boot` and `repairing` are the follower's.
   */
  | {
      kind: 'appendAnswered';
      follower: number;
      term: number;
      success: boolean;
      index: number;
      epoch: number;
      boot: number;
      repairing: boolean;
    }
  /** A follower got the entries after `prev` from the leader of its term, and rejected them at once. */
  | { kind: 'appendRejected'; leader: number; term: number; prev: number }
  /** A follower got the entries up to `last`, and at once acknowledged only those up to `index`. */
  | { kind: 'appendUnderstated'; leader: number; term: number; last: number; index: number }
  /** A leader sent a part of its snapshot up to entry `index`. `attempt` rises when it starts again. */
  | {
      kind: 'chunkSent';
      follower: number;
      term: number;
      index: number;
      attempt: number;
      offset: number;
      size: number;
    }
  /** The response to a chunk arrived: the follower has the first `held` bytes. */
  | { kind: 'chunkAnswered'; follower: number; term: number; attempt: number; held: number }
  | { kind: 'preVoteGranted'; candidate: number; term: number }
  /** A command of this session arrived, or a copy of one. */
  | { kind: 'sessionHeard'; session: number }
  /** A client's read arrived, or a follower's request for a read index. Copies and late ones are left out. */
  | { kind: 'readArrived'; reader: number; mayUseLease: boolean }
  /** The latest read of this client or follower got its result. */
  | { kind: 'readAnswered'; reader: number };

/** An invariant of the core that does not hold (invariants.ts). */
export interface BrokenCheck {
  readonly invariant: string;
  readonly values: string;
  /** The input after which the check was made: `a timer`. */
  readonly input: string;
  /** Set if inputs since this time were not checked, so that an earlier one may be the cause. */
  readonly sinceUs?: number | undefined;
}

/** A replica or a client has checked its whole state, or a recovery of a replica was rehearsed. */
export type SelfCheckObservation =
  | { kind: 'stateChecked'; breach: BrokenCheck | null }
  | { kind: 'recoveryRehearsed'; breach: BrokenCheck | null };
