/**
 * Finds deadlines that a leader did not end. A leader proposes all that is due with its next heartbeat. So
 * once it has led long enough with a committed entry of its own, and has had a deadline armed for its length,
 * no entry that it appends may find that deadline still in force. With ρ the bound of clock drift, that time
 * is
 *
 *   max(armed at the leader + length · (1 + ρ) / (1 − ρ), start of the leader's unpaused lead) + heartbeat /
 *   (1 − ρ)
 *
 * Each later entry checks the deadlines of clients that are gone. A replica arms a deadline when it applies
 * the entry that set it, or restores a snapshot that contains it. A session counts from the end of the last
 * possible outage, if that is later.
 */
import type { Envelope, ObservationOf, OfBarrier } from '../../core/observe.ts';
import type { Evidence } from '../finding.ts';
import type { Handlers, CheckedCount, Watch, WatchContext } from '../property.ts';
import { PossibleOutages } from './possible-outages.ts';
import { deadlineStretchOf, timingsOf } from '../raft/timings.ts';
import { Proposers } from './proposers.ts';
import { LogOrder } from '../log-order.ts';
import type { Seen } from '../seen.ts';

/** The observations that set the deadlines of each kind. A renewal sets a deadline again. */
export interface DeadlineStarts {
  readonly lease: ObservationOf<'lockGranted'> | ObservationOf<'lockRenewed'>;
  readonly session:
    | ObservationOf<'sessionOpened'>
    | ObservationOf<'sessionRenewed'>
    | ObservationOf<'applied'>;
  readonly wait: ObservationOf<'lockQueued'>;
  readonly barrier: ObservationOf<'barrierArrived'>;
}

export type DeadlineKind = keyof DeadlineStarts;

/** When a replica armed a version of a deadline. A restart forgets it. */
interface Armed {
  version: number;
  boot: number;
  at: number;
}

/** A deadline in force. It changes in place, because each request renews its session. */
class Deadline implements Seen<DeadlineStarts[DeadlineKind]> {
  readonly kind: DeadlineKind;
  /** Infinity as long as it is unknown. */
  lengthUs: number;
  /** The newest start. The version is its log index. */
  o: DeadlineStarts[DeadlineKind];
  at: number;
  node: number;
  /** By host. */
  readonly #armed: Armed[] = [];

  constructor(kind: DeadlineKind, lengthUs: number, o: DeadlineStarts[DeadlineKind], e: Envelope) {
    this.kind = kind;
    this.lengthUs = lengthUs;
    this.o = o;
    this.at = e.at;
    this.node = e.node;
  }

  arm({ node, boot, at }: Envelope): void {
    const { index } = this.o;
    const armed = this.#armed[node];
    if (armed === undefined) this.#armed[node] = { version: index, boot, at };
    else if (armed.version !== index || armed.boot !== boot) {
      armed.version = index;
      armed.boot = boot;
      armed.at = at;
    }
  }

  /** Since when this boot of the host has had the current version armed; Infinity: it has not. */
  armedAt(node: number, boot: number): number {
    const armed = this.#armed[node];
    return armed?.version === this.o.index && armed.boot === boot ? armed.at : Infinity;
  }
}

/** A leader appended an entry although it should have ended a deadline before. */
export interface LateDeadline<K extends DeadlineKind = DeadlineKind> {
  readonly kind: K;
  /** The observation that set the deadline last. */
  readonly start: Seen<DeadlineStarts[K]>;
  readonly lengthUs: number;
  /** The leader's entry, and when it appended it. */
  readonly entry: number;
  readonly term: number;
  readonly leader: number;
  readonly at: number;
}

interface Listener {
  readonly checked: CheckedCount;
  readonly late: (late: LateDeadline) => void;
}

/** A barrier whose generations have a deadline, from the first arrival on. */
interface TimedBarrier {
  readonly timeoutUs: number;
  readonly arrived: Set<string>;
  deadline: Deadline | null;
}

/** Follows all deadlines of a run, for the properties that check them. */
export class LateDeadlines implements Watch {
  readonly on: Handlers;
  readonly #order = new LogOrder();
  readonly #listeners = new Map<DeadlineKind, Listener>();
  readonly #proposers = new Proposers();
  readonly #outages: PossibleOutages;
  readonly #leases = new Map<string, Deadline>();
  readonly #sessions = new Map<number, Deadline>();
  /** By the log index of the request. */
  readonly #waits = new Map<number, Deadline>();
  /** How long open requests for a lock will wait, by the id of the operation. */
  readonly #patience = new Map<number, number>();
  /** By the log index of the creation. */
  readonly #barriers = new Map<number, TimedBarrier>();
  readonly #all = new Set<Deadline>();
  /** No deadline can be late before this. */
  #notBefore = Infinity;
  /** By leader: when it last filled an entry with expiries. The others then wait for its next heartbeat. */
  readonly #fullAt: number[] = [];
  readonly #stretch: number;
  readonly #lookUs: number;

  private constructor(context: WatchContext) {
    const drift = context.rhoPpm / 1_000_000;
    this.#stretch = deadlineStretchOf(context);
    this.#lookUs = timingsOf(context).heartbeatUs / (1 - drift);
    this.on = {
      ...this.#proposers.on,
      ...this.#ofReplicas(),
      ...this.#ofLocks(),
      ...this.#ofSessions(),
      ...this.#ofBarriers(),
    };
    this.#outages = new PossibleOutages(this.#proposers, context.rhoPpm);
  }

  /** Shared by all properties of a run. */
  static of(context: WatchContext): LateDeadlines {
    return context.shared('late-deadlines', () => new LateDeadlines(context));
  }

  /** Calls `late` for deadlines of this kind. Kinds that nobody asked for are not followed. */
  report<K extends DeadlineKind>(
    kind: K,
    checked: CheckedCount,
    late: (late: LateDeadline<K>) => void,
  ): void {
    this.#listeners.set(kind, { checked, late: late as Listener['late'] });
  }

  #ofReplicas(): Handlers {
    return {
      expiryFull: (_o: unknown, { node, at }) => {
        this.#fullAt[node] = at;
      },
      snapshotRestored: (o, e) => {
        // The replica keeps what it had armed, and arms the other versions that the snapshot holds. Later
        // versions come with their entries or another snapshot.
        for (const deadline of this.#all) if (deadline.o.index <= o.index) deadline.arm(e);
      },
      applied: (o, e) => {
        this.#outages.applied(o, e);
        if (o.session > 0 && !o.repeated) this.#renew(this.#sessions.get(o.session), o, e);
        if (e.at >= this.#notBefore && this.#order.isFirst(o.index, e)) this.#check(o);
      },
    };
  }

  #ofLocks(): Handlers {
    const lease = (o: DeadlineStarts['lease'], e: Envelope): void => {
      const known = this.#leases.get(o.lock);
      if (known !== undefined) this.#renew(known, o, e, o.ttlUs);
      else this.#begin('lease', this.#leases, o.lock, o.ttlUs, o, e);
    };
    return {
      lockGranted: (o, e) => {
        if (o.queuedAt > 0 && this.#order.isFirst(o.index, e)) this.#end(this.#waits, o.queuedAt);
        lease(o, e);
      },
      lockRenewed: lease,
      lockFreed: this.#order.first((o) => this.#end(this.#leases, o.lock)),
      lockQueued: (o, e) => {
        const known = this.#waits.get(o.index);
        if (known === undefined) this.#begin('wait', this.#waits, o.index, Infinity, o, e);
        else known.arm(e);
      },
      lockWaitEnded: this.#order.first((o) => {
        for (const [queuedAt, { o: start }] of this.#waits) {
          const { session, number } = start as DeadlineStarts['wait'];
          if (session === o.session && number === o.number) this.#end(this.#waits, queuedAt);
        }
      }),
      // Replicas do not report how long a request will wait. Its client knows.
      invoked: (o) => {
        const { f, waitUs } = o.op as { readonly f?: unknown; readonly waitUs?: unknown };
        if (f === 'acquire' && typeof waitUs === 'number') this.#patience.set(o.id, waitUs);
      },
      queued: (o) => {
        const wait = this.#waits.get(o.place);
        const waitUs = this.#patience.get(o.id);
        if (wait === undefined || waitUs === undefined) return;
        wait.lengthUs = waitUs;
        this.#lookFrom(wait);
      },
      completed: (o) => void this.#patience.delete(o.id),
    };
  }

  #ofSessions(): Handlers {
    return {
      sessionOpened: (o, e) => {
        const known = this.#sessions.get(o.session);
        if (known === undefined) this.#begin('session', this.#sessions, o.session, o.ttlUs, o, e);
        else this.#renew(known, o, e);
      },
      sessionRenewed: (o, e) => this.#renew(this.#sessions.get(o.session), o, e),
      sessionEnded: this.#order.first((o) => this.#end(this.#sessions, o.session)),
    };
  }

  #ofBarriers(): Handlers {
    const generationEnded = this.#order.first((o: OfBarrier & { kind: string }) =>
      this.#disarm(this.#barriers.get(o.creation)),
    );
    return {
      barrierCreated: this.#order.first(({ creation, timeoutUs }) => {
        if (timeoutUs > 0 && this.#listeners.has('barrier'))
          this.#barriers.set(creation, { timeoutUs, arrived: new Set(), deadline: null });
      }),
      barrierArrived: (o, e) => {
        const barrier = this.#barriers.get(o.creation);
        if (barrier === undefined) return;
        if (this.#order.isFirst(o.index, e)) {
          if (barrier.arrived.size === 0)
            barrier.deadline = this.#started('barrier', barrier.timeoutUs, o, e);
          barrier.arrived.add(o.participant);
        }
        if (barrier.deadline?.o.index === o.index) barrier.deadline.arm(e);
      },
      barrierLeft: this.#order.first((o) => {
        const barrier = this.#barriers.get(o.creation);
        barrier?.arrived.delete(o.participant);
        if (barrier?.arrived.size === 0) this.#disarm(barrier);
      }),
      barrierTripped: generationEnded,
      barrierBroken: generationEnded,
      barrierMoved: generationEnded,
      barrierDestroyed: this.#order.first((o) => {
        this.#disarm(this.#barriers.get(o.creation));
        this.#barriers.delete(o.creation);
      }),
    };
  }

  #disarm(barrier: TimedBarrier | undefined): void {
    if (barrier === undefined) return;
    barrier.arrived.clear();
    if (barrier.deadline !== null) this.#all.delete(barrier.deadline);
    barrier.deadline = null;
  }

  #started(kind: DeadlineKind, lengthUs: number, o: DeadlineStarts[DeadlineKind], e: Envelope): Deadline {
    const deadline = new Deadline(kind, lengthUs, o, e);
    this.#listeners.get(kind)!.checked.count += 1;
    this.#all.add(deadline);
    this.#lookFrom(deadline);
    return deadline;
  }

  /**
   * Follows a new deadline, if the entry that set it is new. Another replica may report one that has ended.
   */
  #begin<I>(
    kind: DeadlineKind,
    ofKind: Map<I, Deadline>,
    id: I,
    lengthUs: number,
    o: DeadlineStarts[DeadlineKind],
    e: Envelope,
  ): void {
    if (!this.#listeners.has(kind) || !this.#order.isFirst(o.index, e)) return;
    const deadline = this.#started(kind, lengthUs, o, e);
    deadline.arm(e);
    ofKind.set(id, deadline);
  }

  /** An entry set the deadline anew, or another replica has applied that entry. */
  #renew(
    deadline: Deadline | undefined,
    o: DeadlineStarts[DeadlineKind],
    e: Envelope,
    lengthUs = deadline?.lengthUs ?? 0,
  ): void {
    if (deadline === undefined) return;
    if (o.index > deadline.o.index && this.#order.isFirst(o.index, e)) {
      deadline.o = o;
      deadline.at = e.at;
      deadline.node = e.node;
      if (lengthUs !== deadline.lengthUs) {
        deadline.lengthUs = lengthUs;
        this.#lookFrom(deadline);
      }
    }
    if (o.index === deadline.o.index) deadline.arm(e);
  }

  #end<I>(ofKind: Map<I, Deadline>, id: I): void {
    const deadline = ofKind.get(id);
    if (deadline === undefined) return;
    ofKind.delete(id);
    this.#all.delete(deadline);
  }

  #lookFrom(deadline: Deadline): void {
    this.#notBefore = Math.min(this.#notBefore, this.#earliestOf(deadline));
  }

  /** Before this, no leader can be late with it. */
  #earliestOf({ at, lengthUs }: Deadline): number {
    return at + lengthUs * this.#stretch + this.#lookUs;
  }

  /** Checks the deadlines that are still in force after an entry. */
  #check({ index, term }: ObservationOf<'applied'>): void {
    this.#notBefore = Infinity;
    for (const deadline of this.#all) this.#lookFrom(deadline);
    const append = this.#proposers.of(index, term);
    if (append === null) return;
    const { leader, boot, at, readyAt } = append;
    for (const deadline of this.#all) {
      const { kind, lengthUs } = deadline;
      const runsSince = kind === 'session' ? this.#outages.endedAt(leader) : 0;
      const endsAt = Math.max(deadline.armedAt(leader, boot), runsSince) + lengthUs * this.#stretch;
      if (at <= Math.max(endsAt, readyAt, this.#fullAt[leader] ?? 0) + this.#lookUs) continue;
      this.#listeners.get(kind)?.late({ kind, start: deadline, lengthUs, entry: index, term, leader, at });
    }
  }
}

/** The leader's entry as evidence. @param still what went on meanwhile, as a clause */
export function appendEvidence({ entry, term, leader, at }: LateDeadline, still: string): Evidence {
  return {
    at,
    node: leader,
    text: `appended entry ${entry} while ${still}`,
    observation: { kind: 'entryAppended', index: entry, term },
  };
}
