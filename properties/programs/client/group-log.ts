/** What the log of a `group()` has done so far. The checkers compare what clients were told with this. */
import type { Envelope, KnownObservation } from '../../../core/observe.ts';
import type { Handlers, Watch } from '../../property.ts';
import { SESSION_TTL_US } from './notes.ts';

export interface Session {
  readonly client: number;
  /** False for a spare one: if a client repeats its request for a session, it may never hear of the first. */
  isUsed: boolean;
  end?: 'closed' | 'expired';
}

export interface KeyWrite {
  readonly index: number;
  readonly key: string;
  /** `null`: the key was removed. */
  readonly value: unknown;
  /** Set for an ephemeral key. */
  readonly session: Session | undefined;
}

/** A lock from its grant until it is free again. */
export interface Holding {
  readonly lock: string;
  readonly token: number;
  readonly holder: string;
  readonly session: Session | undefined;
  readonly granted: { readonly index: number; readonly at: number };
  /** From then on, the group may let the lease expire. */
  leaseEndsUs: number;
  freed?: { readonly index: number; readonly at: number; readonly reason: string };
}

/** A change as a watch reports it. */
export interface LoggedChange {
  readonly type: 'put' | 'delete' | 'acquired' | 'freed';
  readonly index: number;
  readonly key?: string;
  readonly value?: unknown;
  readonly lock?: string;
  readonly holder?: string;
  readonly token?: number;
}

interface Waiter {
  readonly lock: string;
  readonly session: Session | undefined;
}

export interface Participant {
  readonly session: Session | undefined;
  /** The generation for which its arrival counts now. */
  arrivedFor?: number | undefined;
}

export interface Generation {
  readonly outcome: 'tripped' | 'broken';
  /** The sessions whose arrivals counted when it ended. */
  readonly arrived: readonly (Session | undefined)[];
  /** The names of the other participants, sorted. */
  readonly missing: readonly string[];
}

/** It knows one barrier, which is never removed. */
export class GroupLog implements Watch {
  /** The last entry that has changed anything. It is committed, so each call that begins now must see it. */
  index = 0;
  readonly sessions = new Map<number, Session>();
  readonly writes: KeyWrite[] = [];
  readonly holdings: Holding[] = [];
  readonly changes: LoggedChange[] = [];
  /** By the session and the number of the request. */
  readonly waiters = new Map<string, Waiter>();
  readonly participants = new Map<string, Participant>();
  /** The index at which each name has last left the barrier. */
  readonly departures = new Map<string, number>();
  readonly generations = new Map<number, Generation>();
  readonly listeners: { written?(write: KeyWrite): void; freed?(holding: Holding): void }[] = [];
  /** The event in which a replica has first applied the entry at `index`. */
  #event = -1;

  readonly on: Handlers = {
    inGroup: ({ observation }, envelope) => this.#see(observation as KnownObservation, envelope),
  };

  /** The write that has given the key the value which it had after the entry at `index`. */
  writeAt(key: string, index: number): KeyWrite | undefined {
    const last = this.writes.findLast((write) => write.key === key && write.index <= index);
    return last?.value === null ? undefined : last;
  }

  keysAt(index: number): readonly KeyWrite[] {
    const keys = new Set(this.writes.map(({ key }) => key));
    return [...keys].sort().flatMap((key) => this.writeAt(key, index) ?? []);
  }

  holding(lock: string | undefined, token: number): Holding | undefined {
    return this.holdings.findLast((one) => one.lock === lock && one.token === token);
  }

  holdingAt(lock: string | undefined, index: number): Holding | undefined {
    const last = this.holdings.findLast((one) => one.lock === lock && one.granted.index <= index);
    return (last?.freed?.index ?? Infinity) > index ? last : undefined;
  }

  sessionsOf(client: number): readonly Session[] {
    return [...this.sessions.values()].filter((session) => session.client === client);
  }

  #see(seen: KnownObservation, { at, seq }: Envelope): void {
    if (seen.kind === 'applied' && seen.number > 0) this.#use(seen.session);
    if (!/^(session|key|lock|barrier)/.test(seen.kind)) return;
    // Every replica applies each entry, and does so again after a restart.
    const { index } = seen as { index: number };
    if (index < this.index || (index === this.index && seq !== this.#event)) return;
    this.index = index;
    this.#event = seq;
    this.#applyToKeys(seen);
    this.#applyToLocks(seen, at);
    this.#applyToBarrier(seen);
  }

  #use(id: number): void {
    const session = this.sessions.get(id);
    if (session !== undefined) session.isUsed = true;
  }

  #applyToKeys(seen: KnownObservation): void {
    if (seen.kind === 'sessionOpened') {
      this.sessions.set(seen.session, { client: seen.ttlUs - SESSION_TTL_US, isUsed: false });
    } else if (seen.kind === 'sessionEnded') {
      const session = this.sessions.get(seen.session);
      if (session !== undefined) session.end = seen.reason;
    } else if (seen.kind === 'keyChanged') {
      const { index, key, value } = seen;
      const write = { index, key, value, session: this.sessions.get(seen.session) };
      this.writes.push(write);
      this.changes.push(value === null ? { type: 'delete', index, key } : { type: 'put', index, key, value });
      for (const listener of this.listeners) listener.written?.(write);
    }
  }

  #applyToLocks(seen: KnownObservation, at: number): void {
    if (seen.kind === 'lockQueued') {
      const waiter = { lock: seen.lock, session: this.sessions.get(seen.session) };
      this.waiters.set(`${seen.session} ${seen.number}`, waiter);
    } else if (seen.kind === 'lockWaitEnded') {
      this.waiters.delete(`${seen.session} ${seen.number}`);
    } else if (seen.kind === 'lockGranted') {
      const { index, lock, holder, token } = seen;
      const session = this.sessions.get(seen.session);
      this.waiters.delete(`${seen.session} ${seen.number}`);
      this.holdings.push({
        lock,
        token,
        holder,
        session,
        granted: { index, at },
        leaseEndsUs: at + seen.ttlUs,
      });
      this.changes.push({ type: 'acquired', index, lock, holder, token });
    } else if (seen.kind === 'lockRenewed') {
      const holding = this.holding(seen.lock, seen.token);
      if (holding !== undefined) holding.leaseEndsUs = at + seen.ttlUs;
    } else if (seen.kind === 'lockFreed') {
      const { index, lock, token, reason } = seen;
      const holding = this.holding(lock, token);
      if (holding === undefined) return;
      holding.freed = { index, at, reason };
      this.changes.push({ type: 'freed', index, lock, token });
      for (const listener of this.listeners) listener.freed?.(holding);
    }
  }

  #applyToBarrier(seen: KnownObservation): void {
    if (seen.kind === 'barrierJoined') {
      this.participants.set(seen.participant, { session: this.sessions.get(seen.session) });
    } else if (seen.kind === 'barrierLeft') {
      this.participants.delete(seen.participant);
      this.departures.set(seen.participant, seen.index);
    } else if (seen.kind === 'barrierArrived') {
      const participant = this.participants.get(seen.participant);
      if (participant !== undefined) participant.arrivedFor = seen.generation;
    } else if (seen.kind === 'barrierTripped' || seen.kind === 'barrierBroken') {
      const arrived = [...this.participants.values()].filter((one) => one.arrivedFor === seen.generation);
      const outcome = seen.kind === 'barrierTripped' ? 'tripped' : 'broken';
      const missing = [...this.participants]
        .flatMap(([name, one]) => (arrived.includes(one) ? [] : name))
        .sort();
      this.generations.set(seen.generation, {
        outcome,
        arrived: arrived.map(({ session }) => session),
        missing,
      });
      for (const participant of arrived) participant.arrivedFor = undefined;
    }
  }
}
