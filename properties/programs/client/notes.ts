/**
 * What a program reports about its use of `GroupClient`. It passes each note to `record()` of
 * `stormglass/notes`, so the checkers hear it at once, whatever faults are in force.
 */

/**
 * The replicas never learn which object of which program has opened a session. So each client asks for a
 * time to live that no other one has: this many microseconds plus its id.
 */
export const SESSION_TTL_US = 10_000_000;

/** The code that the program gives to an error which its own work under a lock throws. */
export const WORK_THREW = 'own-error';

type KeyMethod = 'get' | 'put' | 'cas' | 'delete' | 'list' | 'update';
type LockMethod = 'withLock' | 'campaign' | 'resign' | 'leader';
type BarrierMethod = 'barrier' | 'register' | 'deregister' | 'arrive' | 'missing' | 'reset';
export type Method = KeyMethod | LockMethod | BarrierMethod | 'watch' | 'observe' | 'close' | 'leave';

/** The arguments of a call. The value of a write is the id of its call, and `update` adds 1. */
export interface CallArguments {
  readonly key?: string;
  readonly prefix?: string;
  readonly version?: number;
  readonly ephemeral?: boolean;
  readonly guard?: { readonly lock: string; readonly token: number } | undefined;
  /** The name of a lock, or of an election. */
  readonly lock?: string;
  readonly ttlMs?: number;
  readonly waitMs?: number;
  readonly after?: number | undefined;
  readonly participant?: string;
  readonly generation?: number;
  /** For `resign`: the id of the call of `campaign`. */
  readonly campaign?: string;
}

export interface ClientNotes {
  clientCreated: { readonly client: number; readonly giveUpMs: number };
  callback: {
    readonly client: number;
    readonly name: 'onConnected' | 'onDisconnected' | 'onSessionLost';
    readonly reason?: string;
  };
  /** A stream counts as a call that lasts until its iterator ends. */
  callBegan: { readonly client: number; readonly call: string; readonly method: Method } & CallArguments;
  /** `code` and `outcome` are those of the error, if the call has thrown one. */
  callEnded: {
    readonly call: string;
    readonly result?: unknown;
    readonly code?: string;
    readonly outcome?: string | undefined;
  };
  /** The program aborts the signal that it gave to the call, or closes its stream. */
  callCancelled: { readonly call: string };
  /** The function of `withLock` was called, or a campaign was won. */
  workBegan: { readonly call: string; readonly token: number };
  /** The signal that the client gave to the work is aborted, with an error of this code. */
  workAborted: { readonly call: string; readonly code: string };
  /** `mayStart`: what that method of the held lock returns now. A leadership ends with its signal. */
  workEnded: { readonly call: string; readonly threw?: boolean; readonly mayStart?: boolean };
  streamReady: { readonly call: string };
  streamItem: { readonly call: string; readonly item: unknown };
}
