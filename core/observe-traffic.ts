/**
 * What the messages of a replica show, from the first healing on. No process emits these observations: they
 * are read off the simulated network, and go only to the checkers. So they change no hash.
 */

export type AttemptType = 'hello' | 'write' | 'read' | 'transfer' | 'members' | 'change';

/** A watch follows one key, all keys with a prefix, or one lock. */
export interface WatchedNames {
  readonly key?: string;
  readonly prefix?: string;
  readonly lock?: string;
}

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
    }
  /**
   * A replica sent a response, which the network may still lose. `waits`: the final response comes later.
   * `declined`: the replica is busy, or leaves the request to others, as `code` says. `leader`: the one to
   * which it points the client; −1 if it knows none, and null if this response need not name one.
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
   * first. Unlike the other kinds, this is observed from the start of the run.
   */
  | { kind: 'renewalTried'; session: number | null }
  /** A replica that has finished its start got a heartbeat. */
  | { kind: 'heartbeatArrived'; leader: number; term: number };
