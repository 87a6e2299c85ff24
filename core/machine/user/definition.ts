/** The types of a state machine that a user writes. `stateMachine()` in core/host/ checks one. */

/** The keys of a group, as a query or an invariant reads them. */
export interface ReadStore<Value = unknown> {
  /** A copy of the key's value, or `undefined` if the key does not exist. */
  get(key: string): Value | undefined;
  /**
   * The keys that begin with `prefix`, in the order of their UTF-16 code units.
   * @param options `after` skips all keys up to this one, and `limit` is the most entries to return
   */
  list(
    prefix?: string,
    options?: { readonly after?: string; readonly limit?: number },
  ): { readonly key: string; readonly value: Value }[];
}

/** The keys of a group, as a command reads and writes them. It sees its own writes. */
export interface Store<Value = unknown> extends ReadStore<Value> {
  /** Stores a copy of a value that JSON can hold. Anything else, such as `NaN` or a `Map`, throws. */
  put(key: string, value: Value): void;
  /** Removes a key. It does nothing if the key does not exist. */
  delete(key: string): void;
}

/** What a command gets from the leader that runs it. A simulation can repeat these values. */
export interface LogEntry {
  /** The leader's time when it accepted the command, in milliseconds since 1970. It never goes back. */
  readonly now: number;
  /** The next random number, from 0 to below 1. Do not use it for secrets. */
  random(): number;
  /** An integer that is greater than the token of each earlier command, also in a restored group. */
  readonly token: number;
}

/** The command after which an invariant is checked. */
export interface LastCommand<Value = unknown> {
  readonly name: string;
  readonly args: Unchecked;
  readonly result: Unchecked;
  /** The time that the command has got from its entry. */
  readonly now: number;
  /** The keys before the command. */
  readonly before: ReadStore<Value>;
}

/** A type that the author of a machine may narrow by an annotation, or leave open. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- `unknown` would need a cast at every use
export type Unchecked = any;

/** The commands of a machine by their names. */
export interface Commands {
  readonly [name: string]: (store: Store<Unchecked>, args: Unchecked, entry: LogEntry) => unknown;
}

/** The queries of a machine by their names. */
export interface Queries {
  readonly [name: string]: (store: ReadStore<Unchecked>, args: Unchecked) => unknown;
}

/** The invariants of a machine by their names. One is broken if it returns false or throws. */
export interface Invariants {
  readonly [name: string]: (store: ReadStore<Unchecked>, last: LastCommand<Unchecked>) => boolean;
}

/** The argument of `stateMachine()`. All functions must be synchronous, and keep their state in the store. */
export interface StateMachineSpec<C extends Commands = Commands, Q extends Queries = Queries> {
  /** Up to 64 letters, digits, `-` and `_`. A group keeps the machine of this name for ever. */
  readonly name: string;
  /** Functions that change the store. Each call takes effect once, and as a whole or not at all. */
  readonly commands: C;
  /** Functions that only read. Each call sees all commands that had returned when it began. */
  readonly queries?: Q & Queries;
  /** Rules that simulations check after each command. Real replicas never call them. */
  readonly invariants?: Invariants;
  /**
   * The keys that begin with one of these belong to the machine, so clients cannot write them. So does each
   * key that a command has written. Default: none.
   */
  readonly prefixes?: readonly string[];
  /** Raise it if all replicas shall change to new code at the same entry of the log. Default: 1. */
  readonly version?: number;
  /** The machine of the version before. Replicas run that one until the group is upgraded. */
  readonly previous?: StateMachine | undefined;
  /**
   * Identifies the code that has run the commands in a log or a backup of release 0.11.0. Default: a hash of
   * the commands and queries. If they have changed but do the same, give the hash that the error shows.
   */
  readonly fingerprint?: string;
}

/** A checked machine, as `stateMachine()` returns it. */
export interface StateMachine<C extends Commands = Commands, Q extends Queries = Queries> extends Required<
  Omit<StateMachineSpec<C, Q>, 'queries' | 'previous'>
> {
  readonly queries: Q;
  readonly previous: StateMachine | undefined;
}
