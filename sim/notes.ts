/**
 * Lets a program say what it did, for properties and timelines. Outside of a simulation, these functions do
 * nothing. This file imports nothing, so it may be bundled, or copied into a project.
 *
 * ```ts
 * import { barrier, lock, raft, record, sometimes, syncReplica } from 'stormglass/notes';
 * ```
 *
 * @module stormglass/notes
 */

/** Only the simulation sets it. Projects keep copies of this file, so its methods must not change. */
const hook = (globalThis as { [key: symbol]: Hook | undefined })[Symbol.for('stormglass.notes')];

/**
 * `caller` is the function that the program has called. The frame after it is the line of the note.
 * @internal
 */
export interface Hook {
  record(name: unknown, fields: unknown, caller: (...args: never[]) => void): void;
  sometimes(text: unknown, isReached: boolean, caller: (...args: never[]) => void): void;
  protocol(name: string, given: readonly unknown[], caller: (...args: never[]) => void): void;
  /** How often this host has sent data. */
  sentBySync(): number;
}

/**
 * Notes that something has happened: `record('done', { job })`. Properties such as `allDone()` hear it at
 * once, whatever faults are in force. It never throws.
 * @param fields are copied as plain data
 */
export function record(name: string, fields?: object): void {
  hook?.record(name, fields, record);
}

/**
 * Marks a situation that some run should reach: `sometimes('a lease ended while paying')`. A campaign says
 * which it never reached. Write the text as a literal, so that it is known even if this line never runs.
 * @param condition if it is given, the situation is reached only when it is truthy
 */
export function sometimes(text: string, ...condition: [condition?: unknown]): void {
  hook?.sometimes(text, condition.length === 0 || Boolean(condition[0]), sometimes);
}

/** An entry of a Raft log. Indexes and terms are whole numbers from 0. */
export interface NotedEntry {
  readonly index: number;
  readonly term: number;
  /** The content that all replicas share. It is compared as JSON, in any order of keys. */
  readonly command?: unknown;
}

/** Options of all notes of Raft. */
export interface RaftNoteOptions {
  /** Tells several Raft groups of one scenario apart. A host runs at most one replica of each. */
  readonly group?: string | number;
}

/**
 * Notes for the checkers of `raftSafety`. Each may come late, but note the changes of a log in their order.
 * They never throw: a wrong argument leaves the run undecided.
 */
export const raft = {
  /** This replica has won the election of `term`. */
  leads(term: number, options?: RaftNoteOptions): void {
    hook?.protocol('raft.leads', [term, options], raft.leads);
  },
  /** It has sent a vote, or has counted its own. A pre-vote is none. */
  voted(term: number, candidate: string | number, options?: RaftNoteOptions): void {
    hook?.protocol('raft.voted', [term, candidate, options], raft.voted);
  },
  /** It has put entries into its log. An entry that replaces one of another term cuts off all later ones. */
  appended(entries: NotedEntry | readonly NotedEntry[], options?: RaftNoteOptions): void {
    hook?.protocol('raft.appended', [entries, options], raft.appended);
  },
  /** It has removed the entry at `fromIndex`, and all later ones. Compaction needs no note. */
  truncated(fromIndex: number, options?: RaftNoteOptions): void {
    hook?.protocol('raft.truncated', [fromIndex, options], raft.truncated);
  },
  /** Its log has just these entries: it has read them at its start, or has installed a snapshot. */
  recovered(entries: readonly NotedEntry[], options?: RaftNoteOptions): void {
    hook?.protocol('raft.recovered', [entries, options], raft.recovered);
  },
  /** It has applied an entry to its state machine. It may skip entries, or apply them again. */
  applied(
    entry: { readonly index: number; readonly term?: number; readonly command: unknown },
    options?: RaftNoteOptions,
  ): void {
    hook?.protocol('raft.applied', [entry, options], raft.applied);
  },
};

/** A fencing token: a whole number, or its digits. */
export type NotedToken = number | bigint | string;

/** Options of the notes of a lock's holder. */
export interface HolderNoteOptions {
  /** Tells several holders in one process apart. */
  readonly holder?: string | number;
}

/** Options of `lock.acquired()`. */
export interface GrantNoteOptions extends HolderNoteOptions {
  readonly token?: NotedToken;
  /** The length of the lease. Give it for each lock that can expire; `Infinity` says that it cannot. */
  readonly ttlMs?: number;
  /** `Date.now()` before the request. The lease cannot have begun earlier. */
  readonly askedAt?: number;
  /** How many may hold the lock at once, as in a semaphore: a whole number from 1 (default 1). */
  readonly permits?: number;
  /**
   * This holder is a reader. Readers may hold the lock together, but not with a holder that lacks this
   * option. Their number is unlimited, unless they give `permits`.
   */
  readonly shared?: boolean;
  /**
   * The lock is re-entrant, so this holder keeps it until it has noted one release for each such note. Leave
   * the option out of the note of a renewal, because a renewal has no release.
   */
  readonly reentrant?: boolean;
}

/** Options of `lock.written()`. */
export interface WriteNoteOptions {
  readonly token: NotedToken;
  /** Tells resources apart that each keep their own highest token. */
  readonly resource?: string | number;
  /** `Date.now()` before the request. Give it if another program takes the write, such as a database. */
  readonly askedAt?: number;
}

/** Notes for the checkers of `lockProperties`. They never throw. */
export const lock = {
  /** This process holds the lock, or has renewed its lease. */
  acquired(name: string, options?: GrantNoteOptions): void {
    hook?.protocol('lock.acquired', [name, options], lock.acquired);
  },
  /** It is about to give the lock back. So it has held the lock until now. */
  releasing(name: string, options?: HolderNoteOptions): void {
    hook?.protocol('lock.releasing', [name, options], lock.releasing);
  },
  /** It has given the lock back, or has lost it. This note may be late, so `releasing` proves more. */
  released(name: string, options?: HolderNoteOptions): void {
    hook?.protocol('lock.released', [name, options], lock.released);
  },
  /** A resource has taken a write with a token of this lock. */
  written(name: string, options: WriteNoteOptions): void {
    hook?.protocol('lock.written', [name, options], lock.written);
  },
};

/** Options of the notes of a barrier. */
export interface BarrierNoteOptions {
  /** The round, if the barrier is used again (default 0). */
  readonly generation?: number;
  /** Tells several participants in one process apart. */
  readonly participant?: string | number;
}

/** Options of an arrival at a barrier. */
export interface ArrivalNoteOptions extends BarrierNoteOptions {
  /** How many participants must arrive before any is released. */
  readonly parties: number;
}

/** Notes for the checkers of `barrierProperties`. They never throw. */
export const barrier = {
  /** This participant has reached the barrier, and is about to tell the others. */
  arriving(name: string, options: ArrivalNoteOptions): void {
    hook?.protocol('barrier.arriving', [name, options], barrier.arriving);
  },
  /** It has told them. This note may be late, so `arriving` proves more. */
  arrived(name: string, options: ArrivalNoteOptions): void {
    hook?.protocol('barrier.arrived', [name, options], barrier.arrived);
  },
  /** The barrier has let it pass. A timeout is no release. */
  released(name: string, options?: BarrierNoteOptions): void {
    hook?.protocol('barrier.released', [name, options], barrier.released);
  },
};

/** The three functions through which `converges()` tests one replica of a sync engine. Each may be async. */
export interface SyncReplica<Call extends { readonly id: string } = { readonly id: string }> {
  /** Creates the replica and begins to sync. If it rejects, it is called again a second later. */
  open(): unknown;
  /**
   * Makes one edit.
   * @param id no other edit of the run has it.
   * @param call all fields of the client's call
   */
  edit(id: string, call: Call): unknown;
  /** Returns what the replica shows its user. Arrays have an order, but objects, Maps and Sets have none. */
  state(): unknown;
}

/** `state()` may be costly, so the times between looks at an unchanged state grow from `first` to `most`. */
const LOOK_MS = { first: 200, most: 8_000 };
const REOPEN_MS = 1_000;

/* eslint-disable no-restricted-syntax, no-restricted-globals -- this runs within a program, on its timers */

/**
 * Opens a replica, and notes its edits and states for `converges()`. Call it once in the clients' module, and
 * export its result: `export const edit = syncReplica({ open, edit, state })`.
 */
export function syncReplica<Call extends { readonly id: string }>(
  replica: SyncReplica<Call>,
): (call: Call) => Promise<void> {
  for (const name of ['open', 'edit', 'state'] as const)
    if (typeof replica?.[name] !== 'function')
      throw new TypeError(`syncReplica() needs a function "${name}".`);
  let isOpen = false;
  /** Why `open()` last failed. Edits fail with it, so that reports can name its line. */
  let refusal: unknown;
  let last: string | undefined;
  // The names of these notes, and the longest pause, are those of properties/programs/data/sync-notes.ts.
  const traffic = (): object => ({ sent: hook?.sentBySync() });
  let nextLook: ReturnType<typeof setTimeout> | undefined;
  let looks = 0;
  const look = async (): Promise<void> => {
    const own = (looks += 1);
    try {
      const { json, exact } = textsOf(await replica.state());
      // An edit has begun a newer look, which may have ended already.
      if (own !== looks) return;
      if (exact === last) record('sync.unchanged', traffic());
      else record('sync.state', { json, ...(exact !== json && { exact }), ...traffic() });
      last = exact;
    } catch (error) {
      last = undefined;
      record('sync.state', { error });
    }
  };
  const keepLooking = async (lastWaitMs = 0): Promise<void> => {
    const before = last;
    await look();
    const longerMs = Math.max(LOOK_MS.first, 2 * lastWaitMs);
    const waitMs = last === before ? Math.min(LOOK_MS.most, longerMs) : LOOK_MS.first;
    clearTimeout(nextLook);
    nextLook = setTimeout(() => void keepLooking(waitMs), waitMs);
  };
  const open = async (): Promise<void> => {
    try {
      await replica.open();
    } catch (error) {
      refusal = error;
      record('sync.not-opened', { error });
      return void setTimeout(() => void open(), REOPEN_MS);
    }
    isOpen = true;
    record('sync.opened');
    if (hook !== undefined) void keepLooking();
  };
  record('sync.started');
  void open();
  return async (call) => {
    // An edit that waited for the replica could come after the faults, and heal what they have broken.
    if (!isOpen) throw refusal ?? new Error('The replica is not open yet.');
    record('sync.edits', { id: call.id, ...traffic() });
    await replica.edit(call.id, call);
    record('sync.edited', { id: call.id });
    // The next edit may overwrite this one, long before the next look would be due.
    if (hook !== undefined) void keepLooking();
  };
}

/**
 * A state as JSON. That makes one text of `NaN` and `null`, of `1n` and `'1'`, and of the keys `1` and `'1'`
 * of a Map. `exact` names the types of such values, as in `"NaN (number)"`.
 */
function textsOf(state: unknown): { readonly json: string; readonly exact: string } {
  let hasLostTypes = false;
  const json = jsonOf(state, (plain) => {
    hasLostTypes = true;
    return plain;
  });
  if (json === undefined) throw new TypeError('it returned nothing');
  const exact = hasLostTypes && jsonOf(state, (_, text, type) => `${text} (${type})`);
  return { json, exact: exact || json };
}

/**
 * Correct replicas may have got the keys of a map in different orders, and bytes as different classes.
 * @param withoutType writes a value whose type JSON lacks. `plain` is the nearest that JSON has
 */
function jsonOf(
  state: unknown,
  withoutType: (plain: string | null, text: string, type: string) => string | null,
): string | undefined {
  const inner = (one: unknown): string => jsonOf(one, withoutType) ?? 'null';
  const keyOf = (key: unknown): string =>
    typeof key === 'string' ? key : String(withoutType(inner(key), inner(key), typeof key));
  return JSON.stringify(state, function (this: { [name: string]: unknown }, name, value: unknown) {
    // `value` is already the result of `toJSON()`, which a Buffer has and a Uint8Array lacks.
    const given = this[name];
    if (ArrayBuffer.isView(given))
      return [...new Uint8Array(given.buffer, given.byteOffset, given.byteLength)];
    if (value instanceof ArrayBuffer) return [...new Uint8Array(value)];
    if (typeof value === 'bigint') return withoutType(String(value), String(value), 'bigint');
    if (typeof value === 'number' && !Number.isFinite(value))
      return withoutType(null, String(value), 'number');
    if (value instanceof RegExp) return String(value);
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    if (value instanceof Set)
      return [...value]
        .map(inner)
        .sort()
        .map((json): unknown => JSON.parse(json));
    const entries = (value instanceof Map ? [...value] : Object.entries(value)).map(
      ([key, one]): [string, unknown] => [keyOf(key), one],
    );
    return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}
