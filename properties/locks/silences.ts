/**
 * Finds out how long the client of a waiter had been silent when a leader decided on its wait, by appending
 * the entry that granted the lock or timed the wait out. This is read off the network, because a leader that
 * overlooks a message would not report it either.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { Handlers, Watch, WatchContext } from '../property.ts';
import { LeaderClock } from '../sessions/leader-clock.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type Seen } from '../seen.ts';

const silenceMinUs = 2_500_000;
/** The first lease of a request that names no length. */
const usualLeaseUs = 10_000_000;

/** A waiter that is silent for less keeps its place. */
export function allowedSilenceUs(leaseUs = usualLeaseUs): number {
  return Math.max(silenceMinUs, leaseUs / 2);
}

/** A session's silence towards one leader, up to the time `at`, when that leader appended an entry. */
export interface Silence {
  readonly leader: number;
  readonly at: number;
  /** The leader cannot rightly have counted more. */
  readonly atMostUs: number;
  /** For so long the session waited and sent nothing, while the leader worked without a break. */
  readonly atLeastUs: number;
}

type WaitEnd = Seen<ObservationOf<'lockGranted'> | ObservationOf<'lockWaitEnded'>>;

/** A grant from the queue, or a timeout. `silence` is null if it was too short to matter, or is unknown. */
export interface Decision {
  readonly end: WaitEnd;
  readonly silence: Silence | null;
}

interface Leader {
  readonly clock: LeaderClock;
  /** By session: the leader's `workedUs` at its last command. */
  readonly heardAfterUs: Map<number, number>;
  /** By session: when its last command came, or the leader put one of its requests into a queue. */
  readonly activeAt: Map<number, number>;
}

export class Silences implements Watch {
  readonly on: Handlers;
  readonly #context: WatchContext;
  readonly #order = new LogOrder();
  readonly #listeners: ((decision: Decision) => void)[] = [];
  /** By host. */
  readonly #leaders: (Leader | undefined)[] = [];
  /** By session: how many of its requests wait. */
  readonly #waits = new Map<number, number>();
  /** By the term and index of an entry, then by session. */
  readonly #silences = new Map<string, Map<number, Silence>>();
  /** Those of the entry that is being applied. Only `applied` tells its term. */
  #ends: WaitEnd[] = [];
  /** A system that does not show its messages proves no silence. */
  #showsMessages = false;

  private constructor(context: WatchContext) {
    this.#context = context;
    this.on = { ...this.#ofLeaders(), ...this.#ofWaits() };
  }

  /** Shared by all properties of a run. */
  static of(context: WatchContext): Silences {
    return context.shared('silences', () => new Silences(context));
  }

  listen(listener: (decision: Decision) => void): void {
    this.#listeners.push(listener);
  }

  #ofLeaders(): Handlers {
    const deposed = (_o: unknown, { node }: Envelope): void => {
      this.#leaders[node] = undefined;
    };
    return {
      leaderElected: ({ term }, { node, at }) => {
        const clock = new LeaderClock(term, at, this.#context);
        this.#leaders[node] = { clock, heardAfterUs: new Map(), activeAt: new Map() };
      },
      steppedDown: deposed,
      crashed: deposed,
      paused: (_o, { node, at }) => this.#leaders[node]?.clock.setPaused(at, true),
      resumed: (_o, { node, at }) => this.#leaders[node]?.clock.setPaused(at, false),
      committed: ({ index }, { node, at }) => this.#leaders[node]?.clock.reached(at, index),
      sessionHeard: ({ session }, { node, at }) => {
        this.#showsMessages = true;
        const leader = this.#leaders[node];
        if (leader === undefined) return;
        leader.clock.advanceTo(at);
        leader.heardAfterUs.set(session, leader.clock.workedUs);
        leader.activeAt.set(session, at);
      },
      entryAppended: ({ index, leading }, e) => {
        const leader = this.#leaders[e.node];
        if (!leading || leader === undefined) return;
        leader.clock.appended(e.at, index);
        if (this.#showsMessages) this.#measure(leader, index, e);
      },
    };
  }

  #measure({ clock, heardAfterUs, activeAt }: Leader, index: number, { node, at }: Envelope): void {
    for (const session of this.#waits.keys()) {
      const atMostUs = clock.workedUs - (heardAfterUs.get(session) ?? 0);
      if (atMostUs < silenceMinUs) continue;
      const atLeastUs = at - Math.max(clock.steadySince, activeAt.get(session) ?? 0);
      const ofEntry = this.#silences.getOrInsertComputed(
        `${clock.term} ${index}`,
        () => new Map<number, Silence>(),
      );
      ofEntry.set(session, { leader: node, at, atMostUs, atLeastUs });
    }
  }

  #ofWaits(): Handlers {
    return {
      lockQueued: ({ index, session }, e) => {
        this.#leaders[e.node]?.activeAt.set(session, e.at);
        if (this.#order.isFirst(index, e)) this.#count(session, 1);
      },
      lockGranted: this.#order.first((o, e) => {
        if (o.queuedAt === 0) return;
        this.#count(o.session, -1);
        this.#ends.push(seen(o, e));
      }),
      lockWaitEnded: this.#order.first((o, e) => {
        this.#count(o.session, -1);
        if (o.reason === 'timeout') this.#ends.push(seen(o, e));
      }),
      applied: ({ index, term }, { node, at }) => {
        this.#leaders[node]?.clock.reached(at, index);
        if (this.#ends.length > 0) this.#decided(this.#silences.get(`${term} ${index}`));
      },
    };
  }

  #count(session: number, by: number): void {
    const count = (this.#waits.get(session) ?? 0) + by;
    if (count > 0) this.#waits.set(session, count);
    else this.#waits.delete(session);
  }

  #decided(silences: ReadonlyMap<number, Silence> | undefined): void {
    for (const end of this.#ends) {
      const silence = silences?.get(end.o.session) ?? null;
      for (const listener of this.#listeners) listener({ end, silence });
    }
    this.#ends = [];
  }
}
