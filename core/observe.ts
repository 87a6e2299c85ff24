/**
 * Everything that a checker needs from a system: typed observations. The system emits them through its ports.
 * The world adds its own (crashes, fsyncs, faults), and wraps each as {at, node, group, boot, seq}.
 *
 * Your own processes may emit kinds of their own: any object with a string `kind` is an observation. Fields
 * are integers, booleans and short strings; an index or term of 0 means "none".
 */
import type { MessageObservation } from './observe-messages.ts';
import type { DetailObservation, ProgramObservation } from './observe-programs.ts';
import type { ProtocolObservation, SelfCheckObservation, TrafficObservation } from './observe-traffic.ts';

export type * from './observe-programs.ts';
/** The limits of the replicated machine, for the checker that checks them all. */
export type { MachineLimit } from './errors.ts';

/** Where and when something was observed. The world reuses the object: copy what you keep. */
export interface Envelope {
  /** Virtual time of the world in microseconds. */
  at: number;
  /** The host that observed it. */
  node: number;
  group: number;
  /** The host's boot number, from 1. */
  boot: number;
  /** Number of the event during which it was observed. Observations of one event share it. */
  seq: number;
}

/** The kind of a log entry. `snapshot` is the base record of a log on disk, and never replicated. */
export type EntryKind = 'command' | 'configuration' | 'snapshot' | 'noop';

/** How a client's operation ended: `ok`, `fail` (it certainly did not happen), `info` (unknown). */
export type Outcome = 'ok' | 'fail' | 'info';

/** Observations of a replica: elections, the log, what was applied. */
export type ReplicaObservation =
  /** The log was read back at start. `terms[i]`, `sums[i]` belong to entry base + 1 + i. */
  | {
      kind: 'recovered';
      term: number;
      votedFor: number | null;
      base: number;
      baseTerm: number;
      terms: readonly number[];
      sums: readonly number[];
      /** The replica lost what it had acknowledged, and abstains until `rejoined`. */
      repairing: boolean;
    }
  /**
   * Durable data is damaged: found at start, before `recovered`; or in a snapshot, when a follower needs it.
   */
  | { kind: 'damageFound'; code: string; message: string }
  /** A replica that had lost its log has it again, durably, up to `index`, and takes part again. */
  | { kind: 'rejoined'; index: number }
  /** A snapshot needs more than one slice. Entries are applied until `snapshotTaken`, and are not in it. */
  | { kind: 'snapshotBegun'; index: number }
  /** A snapshot whose file had rotted was written again from memory. `file`: before its rename. */
  | { kind: 'snapshotRewritten'; index: number; term: number; file: string }
  /** A (pre-)candidacy began. `byTransfer`: because the leader asked for it. */
  | { kind: 'campaigned'; term: number; pre: boolean; byTransfer: boolean }
  /** The current term rose. */
  | { kind: 'termChanged'; term: number }
  /** A vote was sent, or the candidate's own vote was counted. */
  | { kind: 'voted'; term: number; candidate: number }
  | { kind: 'leaderElected'; term: number; lastIndex: number; lastTerm: number }
  /**
   * A follower refused an append after `prev`, so the leader goes back. `known`: the logs were known to agree
   * up to here; `match`: up to where they still are.
   */
  | { kind: 'appendRefused'; by: number; prev: number; known: number; match: number }
  /** `uncommitted`: entries in its log that were not committed. */
  | {
      kind: 'steppedDown';
      term: number;
      reason: 'higher-term' | 'check-quorum' | 'append-of-leader' | 'removed';
      uncommitted: number;
    }
  /**
   * A read outside the log was answered. `index`: everything up to here was applied. `leading`: by the
   * leader. `byLease`: from its lease, without a message.
   */
  | { kind: 'readServed'; index: number; leading: boolean; byLease?: boolean }
  /** The leader began to transfer its leadership, or gave up after an election timeout. */
  | { kind: 'transferStarted'; term: number; target: number }
  | { kind: 'transferGivenUp'; term: number; target: number }
  /** `sum`: checksum of the entry's body. `leading`: appended by the leader to its own log. */
  | { kind: 'entryAppended'; index: number; term: number; sum: number; entry: EntryKind; leading: boolean }
  /** Entries `from` … `last` were removed from the log's end. */
  | { kind: 'logTruncated'; from: number; last: number }
  /**
   * The commit index rose to `index`. `term`: the server's, not the entry's. `leading`: decided here, by
   * counting a quorum.
   */
  | { kind: 'committed'; index: number; term: number; leading: boolean }
  /**
   * An entry was applied to the machine. `digest`: of the machine's state afterwards; `reply`: of the reply
   * (signed 32-bit integers, like all digests). `session`, `number`: of the request, 0 for none. `repeated`:
   * answered from memory, not executed.
   */
  | {
      kind: 'applied';
      index: number;
      term: number;
      entry: EntryKind;
      digest: number;
      reply: number;
      session: number;
      number: number;
      repeated: boolean;
    }
  /** An own snapshot is durable; the log is compacted afterwards. `file`: before its rename. */
  | { kind: 'snapshotTaken'; index: number; term: number; digest: number; file: string }
  /**
   * The machine's state was replaced by a snapshot: from `disk` at start (after `recovered`), or from the
   * `leader`. In the second case it replaced the log too, which is empty after `index`, and both are durable.
   * `file`: as in `snapshotTaken`; empty for `disk`.
   */
  | {
      kind: 'snapshotRestored';
      index: number;
      term: number;
      digest: number;
      from: 'disk' | 'leader';
      file: string;
    }
  /** The leader continues to send a snapshot from `offset`, after a gap or a silence; `to`: the follower. */
  | { kind: 'snapshotAttempt'; index: number; to: number; attempt: number; offset: number }
  /** An arriving snapshot was dropped for another one. */
  | { kind: 'snapshotSuperseded'; index: number; by: number }
  /**
   * A batch was written to the page cache. When the first `end` bytes of `file` are durable, so is the log up
   * to (lastIndex, lastTerm).
   */
  | { kind: 'recordsWritten'; file: string; end: number; lastIndex: number; lastTerm: number }
  /**
   * The host copied `file` up to `end` into its journal. That part is durable when the first `journalEnd`
   * bytes of `journal` are.
   */
  | { kind: 'journaled'; file: string; end: number; journal: string; journalEnd: number }
  /**
   * A host read its journal at start. `restored`: how many of the writes their files had lost. `damaged`: a
   * durable part was unreadable.
   */
  | { kind: 'journalReplayed'; writes: number; restored: number; damaged: boolean }
  /** The disk refused the journal or its replay. The host does not use the journal until its next start. */
  | { kind: 'journalFailed'; code: string }
  /** The replica stopped until its next start: corrupt log, failed disk. */
  | { kind: 'stopped'; code: string; message: string }
  /**
   * Other members are in force, since the log entry `since` (0: the founders). `outgoing`: the voters before,
   * while both decide.
   */
  | {
      kind: 'membersChanged';
      since: number;
      voters: readonly number[];
      outgoing: readonly number[];
      learners: readonly number[];
    }
  /** A replica was told that it is no member any more. `since`: the entry that removed it, or a later one. */
  | { kind: 'removed'; since: number }
  /**
   * An attempt waits behind the commands of a user's machine, or again because its outcome was stale. With an
   * `entry`, it has left that queue for the log.
   */
  | { kind: 'attemptQueued'; client: number; attempt: number; entry?: { index: number; term: number } }
  /** A client's command was refused before it entered the log. */
  | { kind: 'refused'; code: string; client: number; attempt: number };

/** Every observation of a lock names the entry, the lock, and the session that owns it or waits for it. */
export type OfLock = {
  index: number;
  lock: string;
  session: number;
};

/**
 * Every observation of a barrier has these fields. `creation` is the index at which it was created, which
 * tells barriers of one name apart.
 */
export type OfBarrier = {
  index: number;
  barrier: string;
  creation: number;
};

/** What a function of a user's state machine has done. Results and values are JSON. */
export type FunctionOutcome = {
  /** Missing if it has returned nothing, or has thrown. */
  result?: string;
  /** Its error: `RangeError: no such account`. */
  threw?: string;
  /** A key that it has removed has no value. */
  writes: readonly { readonly key: string; readonly value?: string }[];
  /** The keys that it has asked for, if they were noted. */
  reads?: readonly string[];
};

/** What a simulated replica finds out about a function of a user's state machine. `args` is JSON. */
export type FunctionObservation =
  /**
   * It has run twice, with two outcomes. `source` is what it read besides the store, such as `Date.now()`,
   * and `place` is the line that did.
   */
  | {
      kind: 'functionVaried';
      name: string;
      args?: string;
      outcomes: readonly [FunctionOutcome, FunctionOutcome];
      source?: string | undefined;
      place?: string | undefined;
    }
  /** It has left work for later. `work` is the rest of a sentence: `waits for a promise (await, then)`. */
  | { kind: 'functionLeftWork'; name: string; args?: string; work: string; place?: string | undefined }
  /** It has met an error that JavaScript or the store has raised. */
  | { kind: 'functionCrashed'; name: string; args?: string; error: string; place?: string | undefined };

/**
 * Transitions of the replicated machine. Every replica emits each one when it applies the entry at `index`.
 * The first one shows when it happened; the others show when each replica learnt of it.
 */
export type MachineObservation =
  /** `client`: the host that asked for it. Outside a simulation, it is a random number. */
  | { kind: 'sessionOpened'; index: number; session: number; ttlUs: number; client?: number }
  /**
   * A client got no session, because it asked for a time to live out of range, or because there were too
   * many.
   */
  | { kind: 'sessionRefused'; index: number; ttlUs: number; error: string; client?: number }
  /** The group accepted a change of its limits. `asked`: the limits that the request named. */
  | { kind: 'limitsSet'; index: number; asked: { readonly [limit: string]: number | undefined } }
  /** A keepAlive renewed the session. So does each executed request, which `applied` shows. */
  | { kind: 'sessionRenewed'; index: number; session: number }
  | { kind: 'sessionEnded'; index: number; session: number; reason: 'closed' | 'expired' }
  /**
   * A key was written, or removed (`value` is null). `session`: the key ends with this one; 0: with none.
   * Only replicas with the option `emitsKeyChanges` emit it.
   */
  | { kind: 'keyChanged'; index: number; key: string; value: number | string | null; session: number }
  /**
   * A command of a user's machine, which ran with this time, seed and token, takes effect. `args` is JSON.
   * Only replicas with the option `emitsKeyChanges` emit it.
   */
  | (FunctionOutcome & {
      kind: 'commandRan';
      index: number;
      name: string;
      args?: string;
      timeMs: number;
      seed: number;
      token: number;
    })
  /** The entry of such a command has changed nothing, because the leader must run the command again. */
  | { kind: 'commandStale'; index: number }
  /** A request waits for a lock that another owner holds. */
  | (OfLock & { kind: 'lockQueued'; holder: string; number: number })
  /**
   * A lock was granted. `token`: the fencing token; the version of the lease is `index`. `number`: of the
   * acquire request; `queuedAt`: the entry since which it waited (0: it did not).
   */
  | (OfLock & {
      kind: 'lockGranted';
      holder: string;
      number: number;
      token: number;
      ttlUs: number;
      queuedAt: number;
    })
  /** The owner acquired the lock again, now `count` times. */
  | (OfLock & { kind: 'lockReentered'; token: number; count: number })
  /** The lease's version is now `index`, its length `ttlUs`. */
  | (OfLock & { kind: 'lockRenewed'; token: number; ttlUs: number })
  /**
   * A lock became free. `version`: of its lease. After a release, session and token are those of the request.
   */
  | (OfLock & {
      kind: 'lockFreed';
      token: number;
      version: number;
      reason: 'released' | 'expired' | 'session-ended';
    })
  /** A waiter left the queue without the lock. */
  | (OfLock & {
      kind: 'lockWaitEnded';
      number: number;
      reason: 'timeout' | 'cancelled' | 'session-ended' | 'evicted';
    })
  /** A waiting request got its final answer. */
  | { kind: 'answeredLate'; index: number; session: number; number: number }
  /** A broken invariant: the machine told a request to wait that stands in no queue. */
  | { kind: 'waitStranded'; index: number; session: number; number: number }
  /** A mutation with a fencing token was allowed or refused. `current`: the lock's token, 0 if it is free. */
  | { kind: 'fenceChecked'; index: number; lock: string; token: number; current: number; passed: boolean }
  /** `generation`: the first; `parent`: '' for none. */
  | (OfBarrier & {
      kind: 'barrierCreated';
      generation: number;
      broken: boolean;
      numerator: number;
      denominator: number;
      minParticipants: number;
      timeoutUs: number;
      parent: string;
    })
  | (OfBarrier & { kind: 'barrierDestroyed' })
  | (OfBarrier & { kind: 'barrierJoined'; participant: string; session: number })
  | (OfBarrier & { kind: 'barrierLeft'; participant: string })
  /** A participant arrived; `generation`: the one that it named. */
  | (OfBarrier & {
      kind: 'barrierArrived';
      generation: number;
      participant: string;
      session: number;
      number: number;
    })
  /** A generation tripped: `arrived` of `participants`. The next one has begun. */
  | (OfBarrier & { kind: 'barrierTripped'; generation: number; arrived: number; participants: number })
  /** A generation broke. It stays current until a reset, or until its parent goes on. */
  | (OfBarrier & {
      kind: 'barrierBroken';
      generation: number;
      reason: 'timeout' | 'destroyed' | 'parent' | 'emptied' | 'reset';
    })
  /** The barrier moved to a generation by a reset, or after its parent. */
  | (OfBarrier & { kind: 'barrierMoved'; generation: number; broken: boolean })
  /** A participant that had arrived was told how the generation ended. */
  | (OfBarrier & {
      kind: 'barrierAnswered';
      generation: number;
      session: number;
      number: number;
      outcome: 'tripped' | 'broken' | 'left';
    })
  /**
   * A register with siblings was written. Dots are `actor:counter`. `carried`: the context of the write;
   * `removed`, `kept`: siblings; `clock`: the key's clock afterwards; `merged`: the values that were merged
   * into `value`, if any.
   */
  | {
      kind: 'siblingsWritten';
      index: number;
      key: string;
      operation: 'write' | 'delete';
      actor: string;
      counter: number;
      strategy: string;
      merge: string;
      carried: readonly (readonly [actor: string, counter: number])[];
      removed: readonly string[];
      kept: readonly string[];
      clock: readonly (readonly [actor: string, counter: number])[];
      merged: readonly (number | string)[];
      value: number | string | null;
    };

/**
 * Observations of clients: a history. Each `process` has one operation at a time; a client with k requests in
 * flight is k processes.
 */
export type ClientObservation =
  /** `repeats`: a fault has sent the call with this id again. */
  | { kind: 'invoked'; process: number; id: number; op: unknown; repeats?: number }
  /**
   * The client was told that the operation waits (for a lock or at a barrier) since the entry at `place`; it
   * ends later.
   */
  | { kind: 'queued'; process: number; id: number; place: number }
  /**
   * `id`: as in `invoked`, unique within the run. `value`: the answer. `place`: log index at which it took
   * effect, 0 if unknown. `session`, `number`: of the request, 0 if it had none.
   */
  | {
      kind: 'completed';
      process: number;
      id: number;
      outcome: Outcome;
      value: unknown;
      place: number;
      session: number;
      number: number;
    };

/** A round of faults began at a step of this server (sim/rounds/). */
export type RoundBegan = {
  kind: 'roundBegan';
  /** False: nothing had happened for a while. */
  isAtMoment: boolean;
  /** Which links fail around the server `centre`. */
  shape: 'as-before' | 'none' | 'isolated' | 'mute' | 'deaf' | 'one-pair' | 'scattered';
  centre: number;
  /** The one-way links between servers that lose their messages, or with `delays` hold them back. */
  failing: readonly (readonly [from: number, to: number])[];
  delays: boolean;
  clientsCut: readonly (readonly [client: number, server: number])[];
  /** The messages of that step. */
  lost: readonly { readonly to: number; readonly type: string }[];
  held: readonly { readonly to: number; readonly type: string; readonly forUs: number }[];
  restart: 'none' | 'crash' | 'power-cut';
  restarted: number;
  /** The server whose fsyncs stall, if any. */
  stalled: number | null;
};

/** Observations of the world itself. */
export type WorldObservation =
  | { kind: 'started' }
  | { kind: 'crashed'; power: boolean }
  | { kind: 'paused' }
  | { kind: 'resumed' }
  /** What a server's `whyNotReady` returns, after its start and whenever that changes. */
  | { kind: 'readinessTold'; whyNot: string | null }
  /** What a server's `describe` returns after a step. Only runs with an invariant have it. */
  | { kind: 'stateShown'; state: unknown }
  | RoundBegan
  /** An fsync of `file` began: `length` bytes will be durable. */
  | { kind: 'fsyncStarted'; file: string; length: number }
  /** The first `length` bytes of `file` are durable. */
  | { kind: 'fsynced'; file: string; length: number }
  | { kind: 'folderSynced'; folder: string }
  /**
   * The durable bytes `from` … `to` − 1 of a file were changed. No process is told; it shows when they are
   * read.
   */
  | { kind: 'damaged'; file: string; from: number; to: number }
  /** The disk failed a `call` or else an fsync (`EIO`), or had no room (`ENOSPC`). */
  | { kind: 'diskRefused'; file: string; code: string; call?: 'read' | 'write' }
  /**
   * A fault hit one TCP connection, which `client` had made to `port` of `server`. It was `reset`, `silenced`
   * for good, `held` until it is `released`, or `closed` by the server's machine before its program saw it.
   * `connection`: as in `OfConnection`.
   */
  | {
      kind: 'connectionHit';
      how: 'reset' | 'silenced' | 'held' | 'released' | 'closed';
      connection: string;
      client: number;
      server: number;
      port: number;
    }
  /** A fault gave the host another IP address. */
  | { kind: 'addressChanged'; from: string; to: string }
  /** A fault of the plan began on these hosts; `episode` is its number in the plan. */
  | { kind: 'faultStarted'; episode: number; fault: string; targets: readonly number[] }
  /** The fault has ended on all hosts. */
  | { kind: 'faultEnded'; episode: number; fault: string }
  /** A phase of healing began: `quorum` with the healed hosts and their clients, then `all`. */
  | { kind: 'healed'; phase: 'quorum' | 'all'; hosts: readonly number[] }
  /** All faults have ended and the load has stopped, so that the replicas of a sync engine can settle. */
  | { kind: 'pauseBegan' }
  /** The replicas agree, so the faults and the load go on. */
  | { kind: 'pauseEnded' }
  /**
   * A process threw, or one instant had more than 100,000 events. `how`: it failed in another way, which the
   * world noticed as an error; `reason`: that error without its name. Both are absent if the process itself
   * threw.
   */
  | {
      kind: 'threw';
      message: string;
      how?: 'not-synchronous' | 'exited' | 'unhandled-rejection' | 'failed-assertion';
      reason?: string;
    };

/** Any kind that your own processes emit. */
export interface CustomObservation {
  kind: string;
  [field: string]: unknown;
}

/** A replica of the built-in server `group()` has made this observation. `group` names its service. */
export type GroupObservation = { kind: 'inGroup'; group: string; observation: Observation };

/** A lower layer adds the type of its own observations here. @internal */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type -- the testbed has none
export interface LayerObservations {}

/** The kinds that this package knows. */
export type KnownObservation =
  | ReplicaObservation
  | MachineObservation
  | FunctionObservation
  | ClientObservation
  | ProgramObservation
  | DetailObservation
  | MessageObservation
  | GroupObservation
  | LayerObservations[keyof LayerObservations]
  | TrafficObservation
  | ProtocolObservation
  | SelfCheckObservation
  | WorldObservation;
/** `emit` accepts a known kind, or your own. */
export type Observation = KnownObservation | CustomObservation;
/** The observation type of a kind. Your own kinds are open records. */
export type ObservationOf<K extends string> = K extends KnownObservation['kind']
  ? Extract<KnownObservation, { kind: K }>
  : CustomObservation;
