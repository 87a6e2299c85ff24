/**
 * The interface between a replica and its machine. The machine is a pure function of its state and the
 * applied entries; the replica keeps the deadlines.
 */
import type { MachineObservation } from '../observe.ts';
import type { KeyChange } from './change.ts';
import type { RequestCommand } from './commands.ts';
import type { CommandCall, Execution } from './user/execute.ts';
import type { UserMachine } from './user/user-machine.ts';

/**
 * A durable response to a client's request, the same at every retry. An `ok` one may be a named refusal of
 * the operation.
 */
export interface Reply {
  /** Number of the request in its session; 0 for a command without one. */
  readonly number: number;
  /** The operation's answer: plain data of integers and short strings. */
  readonly value: unknown;
  /** Log index at which the operation took effect. A remembered reply names its first application. */
  readonly place: number;
  /** Digest of the client, the response, and the place. */
  readonly digest: number;
  /** The response only says that the request waits. The final one comes through `Effects.answer`. */
  readonly waits: boolean;
}

/** The result of applying one entry. */
export interface Applied {
  /** The response for the client; `null` if there is none. */
  readonly reply: Reply | null;
  /** Session of the request; 0 for none. */
  readonly session: number;
  /** The response was remembered, not executed again. */
  readonly repeated: boolean;
}

/**
 * These things can expire: a session, the lease of a lock, a wait, a generation of a barrier. The id names it
 * within its kind; the version is the log index of the entry that started the time.
 */
export type DeadlineKind = 'session' | 'lease' | 'wait' | 'barrier';
/** A session's id, the name of a lock or barrier, or the index at which a request began to wait. */
export type DeadlineId = number | string;

/** Deadlines that every replica arms. A later version of the same (kind, id) replaces the earlier one. */
export interface DeadlineSink {
  /** @param ttlUs as in the entry; the replica adds the drift allowance (1 + ρ) */
  arm(kind: DeadlineKind, id: DeadlineId, version: number, ttlUs: number): void;
  disarm(kind: DeadlineKind, id: DeadlineId): void;
}

export type Arming = Pick<DeadlineSink, 'arm'>;

/** The side effects of an entry: the same calls in the same order at every replica. */
export interface Effects extends DeadlineSink {
  /** The final response to a request that waited. A retry finds it remembered. */
  answer(session: number, number: number, value: unknown, place: number): void;
  /** A transition, for properties and for people. */
  observe(observation: MachineObservation): void;
  /** A key has changed, which watches must hear. @param session the key ends with this one; 0: with none */
  changed?(change: KeyChange, session: number): void;
  /** A command of a user's machine takes effect. Its changes follow. @internal */
  readonly ran?: ((index: number, call: CommandCall, execution: Execution) => void) | undefined;
}

/** The replicated state machine as a replica sees it. */
export interface Machine {
  /**
   * Applies a command that `decode` returned. It never throws for anything that a client can send. If
   * messages travel as bytes, `replicaCodec` decodes entries, and it knows only the commands of this
   * package's machine.
   */
  apply(index: number, command: unknown, effects: Effects): Applied;
  /**
   * Answers an operation that changes nothing, from the current state. It never throws for anything that a
   * client can send.
   */
  read(operation: unknown): unknown;
  /** Digest of the whole state, kept up to date: a signed 32-bit integer. */
  digest(): number;
  /** The whole state as bytes. Equal states give equal bytes. */
  snapshot(): Uint8Array;
  /** Replaces the state, and arms the deadlines in it. */
  restore(bytes: Uint8Array, deadlines: DeadlineSink): void;
  /** The bytes of a command in the log. Anything else that a client sent is encoded too. */
  encode(command: unknown): Uint8Array;
  /**
   * The command in these bytes. If a client sent something else, `apply` answers it in the same way
   * everywhere. It may be called several times for one entry, and must not change the bytes.
   */
  decode(body: Uint8Array): unknown;
  /** A command that expires these deadlines, for the leader to propose. */
  expire(due: readonly DueDeadline[]): unknown;
  /**
   * Whether a command from `decode` may use the places reserved for commands that free resources (keepAlive,
   * close, …).
   */
  isReserved(command: unknown): boolean;
  /** The lowest level (core/level.ts) of a replica that can restore the present state. Default: the first. */
  level?(): number;
  /** The part of the state that belongs to a user's machine, with the keys. @internal */
  user?(): UserMachine;
  /** Whether a request would reach the user's machine now, and get no answer before. @internal */
  wouldRun?(request: RequestCommand): boolean;
  /** Checks the invariants of its state, and arms each deadline that the state has. @internal */
  checkWholeState?(deadlines: Arming): void;
  /** The bytes of all keys and values. A machine without this and `growthBy` has no quota. */
  storedBytes?(): number;
  /** What a command from `decode` would add to `storedBytes` now. */
  growthBy?(command: unknown): Growth;
  /** Whether a request waits for a lock. Without this and `waitsToPassOver`, no waiter is passed over. */
  hasLockWaiters?(): boolean;
  /**
   * The waits that a leader must end with `expire` before it appends this command from `decode`, because the
   * command would give a lock to a silent client. It changes nothing.
   */
  waitsToPassOver?(command: unknown, leader: LeaderView): readonly DueDeadline[];
  /** Short text for people: `put k7 = 41`. */
  describe(command: unknown): string;
}

/** What a leader knows besides the state of its machine. */
export interface LeaderView {
  /** Whether this session has been silent too long for a waiter that would get such a lease. */
  isSilent(session: number, leaseUs: number): boolean;
  /** The commands in its log that the machine has not applied yet, as `decode` returned them. */
  unapplied(): readonly unknown[];
}

/** A deadline that has passed. */
export interface DueDeadline {
  readonly kind: DeadlineKind;
  readonly id: DeadlineId;
  readonly version: number;
}

/** The room that a command needs within the quota. */
export interface Growth {
  /** 0 or less if it needs none. */
  readonly bytes: number;
  /** The key, if it keeps concurrent values. After another write of that key, the command may need more. */
  readonly keepsConcurrent?: string;
}
