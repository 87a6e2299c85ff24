/**
 * Checks a history while it grows. Each key is checked up to its oldest open operation, because only the
 * answer shows when that took effect. So memory holds, for each key, the operations invoked since its oldest
 * open one, one entry for each kind of operation of unknown result, and the possible configurations
 * (frontier.ts). For an idle key it holds only the state.
 */
import type { Operation } from '../history.ts';
import { IdTable } from '../id-table.ts';
import type { Outcome } from '../../../core/observe.ts';
import type { Action } from './search/action.ts';
import { firstState, keyOfOperation } from './bad-model.ts';
import { Frontier } from './search/frontier.ts';
import { headlineOf } from './explain/headline.ts';
import { counted, forPeople } from './explain/for-people.ts';
import { Grounds } from './grounds.ts';
import { wholeNumber } from './whole-number.ts';
import { everyTechnique } from './search/techniques.ts';
import { describeState, nameOfLike, type AnyModel, type Model } from './model.ts';

/** Bounds of a check that runs while the history grows. */
export interface HistoryCheckOptions {
  /** Budget in states, over all keys (default 2,000,000,000). */
  readonly maxStates?: number;
  /**
   * The number of configurations kept for each key (default 64). A larger beam proves more correct histories.
   * A refutation is certain with any beam.
   */
  readonly beam?: number;
  /**
   * The number of keys with a search in memory (default 2,000). Of other idle keys, only the state is kept.
   */
  readonly readyKeys?: number;
}

/** The verdict on a growing history so far. */
export interface HistoryVerdict<Op = unknown, Value = unknown> {
  /** `ok`: every operation that has returned fits. */
  readonly verdict: 'ok' | 'violation' | 'undecided';
  /**
   * The number of checked operations: those that returned, and those of unknown result that were considered.
   */
  readonly operations: number;
  /** How many completed operations belong to a proved prefix of the history of their key. */
  readonly decided: number;
  /** The number of states visited. */
  readonly states: number;
  /** The number of operations that wait for an older open one on the same key. */
  readonly kept: number;
  /** The number of keys seen. */
  readonly keys: number;
  /** The number of keys with a search in memory. Of the others, only the state is kept. */
  readonly searches: number;
  /** The violation whose operation completed first, of those found. */
  readonly violation: StreamedViolation<Op, Value> | null;
  /** The error or undecided question, in a sentence. Otherwise empty. */
  readonly message: string;
  /** Set with `ok` if no response so far could have contradicted the model. That is no pass. */
  readonly isUntested?: true;
}

/** An operation that cannot be linearized. */
export interface StreamedViolation<Op = unknown, Value = unknown> {
  /** `null` if the model has no keys. */
  readonly key: string | number | null;
  readonly operation: Operation<Op, Value>;
  /** The possible states where it was tried, in words. */
  readonly possible: readonly string[];
  /**
   * Whether it is certainly the first violation on its key. Otherwise an earlier one may have been missed.
   */
  readonly isFirst: boolean;
}

const maxStatesDefault = 2_000_000_000;
const beamDefault = 64;
const readyKeysDefault = 2_000;
/**
 * The limit of configurations visited at one return: a minimum, and a number for each configuration in the
 * beam.
 */
const visitedLeast = 8_000;
const visitedForKept = 125;
/** The greatest number of states reported for a violation. */
const possibleMax = 16;

interface Entry {
  operation: Mutable;
  /** The position among the returns, from 1; 0: not ended yet. */
  ended: number;
  action: Action | null;
  isInvoked: boolean;
  readonly track: Track;
}

type Mutable = { -readonly [K in keyof Operation]: Operation[K] };

/** The history of one key. */
interface Track {
  readonly key: string | number | null;
  /** `null`: only the state is kept. */
  frontier: Frontier | null;
  /** `undefined` if there is a frontier, or the key is new. */
  state: unknown;
  /** The bounds of the frontier. Its budget is what is left of the whole. */
  readonly bounds: { maxStates: number; readonly beam: number; readonly maxVisited: number };
  /**
   * Invocations and returns that are not checked yet, in order, starting at `head`. An entry occurs once for
   * its invocation and once for its return.
   */
  events: Entry[];
  head: number;
  /** The key is refuted or given up. */
  isOver: boolean;
  /** Only blurred configurations are left, so a violation can still be found, but no proof. */
  isBlurred: boolean;
}

/**
 * Checks a history while it grows. Events must come in the order of real time.
 *
 * ```ts
 * const check = new HistoryCheck(casRegister);
 * check.invoke(1, { f: 'write', value: 3 });
 * check.complete(1, 'ok', null);
 * console.log(check.end().verdict);
 * ```
 */
export class HistoryCheck<State, Op, Value> {
  readonly #model: AnyModel;
  readonly #maxStates: number;
  readonly #beam: number;
  readonly #grounds: Grounds;
  readonly #tracks = new Map<string | number | null, Track>();
  /** Keys that have a frontier. */
  #ready: Track[] = [];
  #readyMax: number;
  readonly #open = new IdTable<Entry>();
  #position = 0;
  #ends = 0;
  #operations = 0;
  #decided = 0;
  #states = 0;
  #kept = 0;
  #violation: StreamedViolation | null = null;
  /** The first key that was left undecided, and whether the budget was the reason. */
  #undecided: { readonly key: string | number | null; readonly isSpent: boolean } | null = null;

  /**
   * @throws RangeError if `maxStates`, `beam` or `readyKeys` is not an integer of at least 1
   * @throws BadModel if the model is invalid, for example if its initial state is `null`
   * @throws Error if the model needs the whole history (`needsWhole`)
   */
  constructor(model: Model<State, Op, Value>, options: HistoryCheckOptions = {}) {
    this.#model = model;
    if (model.needsWhole === true) {
      throw new Error(
        `the model ${model.name} checks a history as a whole, not while it grows: record it, then use checkLinearizable.`,
      );
    }
    firstState(this.#model);
    this.#grounds = new Grounds(this.#model);
    this.#maxStates = wholeNumber('maxStates', options.maxStates ?? maxStatesDefault);
    this.#beam = wholeNumber('beam', options.beam ?? beamDefault);
    this.#readyMax = wholeNumber('readyKeys', options.readyKeys ?? readyKeysDefault);
  }

  /**
   * An operation was invoked.
   *
   * @param id must not be that of an open operation
   * @param process the process that invoked it; for messages, and for models of locks with owners
   * @throws Error if an operation with this id is open
   */
  invoke(id: number, op: Op, process = id): void {
    if (this.#open.has(id)) throw new Error(`history: operation ${id} was invoked twice.`);
    this.#position += 1;
    if (this.#model.handles !== undefined && !this.#model.handles(op)) return;
    const track = this.#trackOf(keyOfOperation(this.#model, op));
    const entry: Entry = {
      operation: {
        id,
        process,
        op,
        invokedAt: this.#position,
        completedAt: Infinity,
        outcome: 'info',
        value: undefined,
        place: 0,
      },
      ended: 0,
      action: null,
      isInvoked: false,
      track,
    };
    this.#open.set(id, entry);
    if (track.isOver) return;
    track.events.push(entry);
    this.#kept += 1;
  }

  /**
   * An operation ended. Ignores ids of operations that are not open, or not of this model.
   *
   * @param value the response, if the outcome is `ok`
   * @param op replaces the request, if only its end shows all of it. It must have the same key
   * @throws Error if `prepare` of the model throws, or does not return exactly one operation on the same key
   */
  complete(id: number, outcome: Outcome, value?: Value, op?: Op): void {
    const entry = this.#open.get(id);
    this.#position += 1;
    if (entry === undefined) return;
    this.#open.delete(id);
    if (op !== undefined) entry.operation.op = op;
    this.#end(entry, outcome, value);
    this.#check(entry.track);
  }

  /** Whether the history is certainly not linearizable, whatever follows. */
  get isRefuted(): boolean {
    return this.#violation !== null;
  }

  /** The verdict so far. Open operations are not checked, nor later ones on the same key. */
  soFar(): HistoryVerdict<Op, Value> {
    const verdict = this.#violation !== null ? 'violation' : this.#undecided !== null ? 'undecided' : 'ok';
    return {
      verdict,
      operations: this.#operations,
      decided: this.#decided,
      states: this.#states,
      kept: this.#kept,
      keys: this.#tracks.size,
      searches: this.#ready.length,
      violation: this.#violation as StreamedViolation<Op, Value> | null,
      message: this.#message(),
      ...(verdict === 'ok' && !this.#grounds.areFound && { isUntested: true }),
    };
  }

  /** Ends the history. Open operations have an unknown result. */
  end(): HistoryVerdict<Op, Value> {
    for (const id of this.#open.ids()) this.#end(this.#open.get(id)!, 'info', undefined);
    this.#open.clear();
    for (const track of this.#tracks.values()) this.#check(track);
    return this.soFar();
  }

  #trackOf(key: string | number | null): Track {
    let track = this.#tracks.get(key);
    if (track === undefined) {
      const maxVisited = Math.max(visitedLeast, visitedForKept * this.#beam);
      const bounds = { maxStates: this.#maxStates, beam: this.#beam, maxVisited };
      track = {
        key,
        frontier: null,
        state: undefined,
        bounds,
        events: [],
        head: 0,
        isOver: false,
        isBlurred: false,
      };
      this.#tracks.set(key, track);
    }
    return track;
  }

  #frontierOf(track: Track): Frontier {
    if (track.frontier !== null) return track.frontier;
    if (this.#ready.length >= this.#readyMax) this.#putToRest();
    const { bounds, state } = track;
    track.frontier = new Frontier(this.#model, bounds, everyTechnique, undefined, false, state);
    track.state = undefined;
    this.#ready.push(track);
    return track.frontier;
  }

  /**
   * Drops the searches of idle keys and keeps only their states. If that frees little, it waits until there
   * are twice as many.
   */
  #putToRest(): void {
    const before = this.#ready.length;
    this.#ready = this.#ready.filter((track) => {
      if (track.isOver) {
        track.frontier = null;
        return false;
      }
      const state = track.events.length === 0 ? track.frontier!.rest : undefined;
      if (state === undefined) return true;
      track.frontier = null;
      track.state = state;
      return false;
    });
    if (this.#ready.length * 2 > before) this.#readyMax = Math.max(this.#readyMax, 2 * this.#ready.length);
  }

  #end(entry: Entry, outcome: Outcome, value: unknown): void {
    entry.ended = ++this.#ends;
    const { operation, track } = entry;
    operation.outcome = outcome;
    if (outcome === 'info') return;
    operation.completedAt = this.#position;
    if (outcome === 'fail') return;
    operation.value = value;
    if (!track.isOver) track.events.push(entry);
  }

  /** Checks all events of a key that can be checked. */
  #check(track: Track): void {
    while (track.head < track.events.length && !track.isOver) {
      const entry = track.events[track.head]!;
      if (entry.ended === 0) break;
      track.head += 1;
      if (entry.isInvoked) this.#return(track, entry);
      else this.#invoke(track, entry);
    }
    if (track.isOver) this.#drop(track);
    if (track.head === track.events.length) {
      track.events.length = 0;
      track.head = 0;
    } else if (track.head > 64 && track.head * 2 > track.events.length) {
      track.events.splice(0, track.head);
      track.head = 0;
    }
  }

  /** Stops checking the key. */
  #drop(track: Track): void {
    for (; track.head < track.events.length; track.head += 1) {
      const entry = track.events[track.head]!;
      if (!entry.isInvoked) this.#kept -= 1;
      entry.isInvoked = true;
    }
  }

  #invoke(track: Track, entry: Entry): void {
    this.#kept -= 1;
    entry.isInvoked = true;
    const given = entry.operation;
    if (given.outcome === 'fail') return;
    const { op, outcome, value } = this.#prepared(given, track);
    if (outcome === 'ok') {
      entry.action = this.#frontierOf(track).invoke(op, value, entry.ended);
      return;
    }
    this.#operations += 1;
    this.#frontierOf(track).invokeUnknown(op, value, () => nameOfLike([op, value], value));
  }

  #prepared(given: Operation, track: Track): Operation {
    const prepared = this.#model.prepare?.([given]) ?? [given];
    const [one] = prepared;
    if (one !== undefined && prepared.length === 1) {
      if (one === given || (this.#model.key?.(one.op) ?? null) === track.key) return one;
    }
    throw new Error(
      `the model ${this.#model.name} makes several operations of operation ${given.id}, none, or one on another key: record the history, then use checkLinearizable.`,
    );
  }

  #return(track: Track, entry: Entry): void {
    if (entry.action === null) return;
    const { bounds } = track;
    const frontier = this.#frontierOf(track);
    const before = frontier.work;
    bounds.maxStates = before + this.#maxStates - this.#states;
    const passage = bounds.maxStates > before ? frontier.return(entry.action) : 'spent';
    const isSpent = frontier.work >= bounds.maxStates;
    this.#states += frontier.work - before;
    if (passage === 'spent') {
      track.isOver = true;
      this.#undecided ??= { key: track.key, isSpent };
      return;
    }
    this.#operations += 1;
    if (!this.#grounds.areFound) this.#grounds.take(this.#prepared(entry.operation, track));
    if (passage === 'refused') {
      track.isOver = true;
      this.#refuse(track, frontier, entry);
      return;
    }
    if (!track.isBlurred && frontier.wasSplit && !frontier.isProved) {
      track.isBlurred = true;
      this.#undecided ??= { key: track.key, isSpent: false };
    }
    if (!track.isBlurred) this.#decided += 1;
  }

  #refuse(track: Track, frontier: Frontier, { operation }: Entry): void {
    if (this.#violation !== null && this.#violation.operation.completedAt < operation.completedAt) return;
    this.#violation = {
      key: track.key,
      operation,
      possible: frontier
        .possible()
        .slice(0, possibleMax)
        .map((state) => describeState(this.#model, state, operation.op)),
      isFirst: !track.isBlurred,
    };
  }

  #message(): string {
    if (this.#violation !== null) {
      const { key, operation, possible, isFirst } = this.#violation;
      const { message } = headlineOf({ model: this.#model, key, failed: operation, possible, isAll: false });
      return isFirst
        ? message
        : `${message} An earlier operation on the same key may already be impossible to linearize.`;
    }
    if (this.#undecided === null) return '';
    const { key, isSpent } = this.#undecided;
    const on = key === null ? 'the history' : `the history of ${forPeople(String(key))}`;
    return isSpent
      ? `The linearizability of ${on} was not decided within ${counted(this.#maxStates, 'state')}.`
      : `The linearizability of ${on} was not decided within a beam of ${counted(this.#beam, 'configuration')}.`;
  }
}
