/**
 * The state at the cursor: the role and the end of the log of every server, and the value of every lock,
 * barrier and key. `state-at.ts` makes it from a page and an event; `state-html.ts` and `object-html.ts` draw
 * it.
 *
 * It is the state after the event. A value that changed stands beside what it was at the stop before: the
 * step of the timeline, or the event of the slice, from which a person comes there.
 */
import type { Holding } from '../../../properties/run/lock-history.ts';
import type { BarrierLane, KeyLane, LockLane } from '../run-page.ts';

export interface PageState {
  /** Place in `timeline.events`. */
  readonly event: number;
  /** The group of replicas that `columns` and `nodes` are about, and all that the run has. */
  readonly group: number;
  readonly groups: readonly number[];
  /** Indices of the log that are shown, rising and without gaps. The same for every node. */
  readonly columns: readonly LogColumn[];
  /** By host, rising. */
  readonly nodes: readonly NodeState[];
  /** All groups: those of the verdict first, then in the order of the timeline. */
  readonly locks: readonly LockState[];
  readonly barriers: readonly BarrierState[];
  readonly keys: readonly KeyState[];
}

/** A value, and what it was at the stop before. */
export interface Changing<T> {
  readonly now: T;
  /** Absent where it has not changed since. */
  readonly before?: T;
}

export interface LogColumn {
  readonly index: number;
  /** The kind of the entry in a word: `noop`, `grant`; '' if it is not known. */
  readonly label: string;
}

/** A role; null where a server has none, because it has not started or is down. */
export type NodeRole = 'leader' | 'follower' | 'candidate' | 'pre-candidate' | null;

export interface NodeState {
  readonly host: number;
  readonly up: 'up' | 'crashed' | 'paused' | 'stopped';
  readonly role: Changing<NodeRole>;
  readonly term: Changing<number>;
  /** The last index that it knows to be committed; 0: none. */
  readonly commit: Changing<number>;
  /**
   * By place in `columns`; null where its log has no such entry, or the entry went into a snapshot and its
   * term is not known.
   */
  readonly log: readonly (LogCell | null)[];
}

export interface LogCell {
  readonly index: number;
  readonly term: number;
  readonly state: 'committed' | 'uncommitted';
  /** Another server has, at this index, an entry of a later term. */
  readonly conflicts: boolean;
  /** The entry was appended or committed here since the stop before. */
  readonly fresh: boolean;
  /** The verdict is about it, and it is there from now on. */
  readonly violating: boolean;
}

/** The state of a lock, a barrier or a key takes these fields from its lane. */
type StateOf<Lane extends LockLane | BarrierLane | KeyLane> = Pick<Lane, 'name' | 'group' | 'violating'>;

/** A holding of a lock. `nth` decides the colour. */
export type HeldToken = Pick<Holding, 'token' | 'nth' | 'holder' | 'host'>;

export interface LockState extends StateOf<LockLane> {
  /** Null: it is free. */
  readonly holding: Changing<HeldToken | null>;
  /**
   * The rest of the lease in microseconds; null if the lock is free or its lease is not known. Negative: it
   * is over.
   */
  readonly leaseLeftUs: number | null;
  /** How long the lease had when it was granted or last renewed; null as above. */
  readonly ttlUs: number | null;
  readonly queue: Changing<readonly string[]>;
  /** Clients that go on under a token now, right or not. `zombie`: the lock is no longer held under it. */
  readonly believers: readonly {
    readonly host: number;
    readonly token: number;
    readonly nth: number;
    readonly zombie: boolean;
  }[];
}

export interface BarrierState extends StateOf<BarrierLane> {
  readonly parent: string;
  readonly generation: Changing<number>;
  readonly arrived: Changing<readonly string[]>;
  readonly participants: readonly string[];
  /** Arrivals that trip it; 0 where that is not known. */
  readonly needed: number;
  /** The generation that ended last, and how; null where none did. */
  readonly last: { readonly generation: number; readonly outcome: 'tripped' | 'broken' } | null;
}

/** `violating`: the write that stands now is what the verdict is about. */
export interface KeyState extends StateOf<KeyLane> {
  /** Null: it was never written. */
  readonly value: Changing<KeyValue | null>;
}

export interface KeyValue extends Pick<KeyLane['values'][number], 'text' | 'dots' | 'token'> {
  /** Which grant of the lock the token was, from 0; -1: none. */
  readonly nth: number;
}
