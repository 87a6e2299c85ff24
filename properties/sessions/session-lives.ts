/** Follows each open session: when it was renewed, and what its client has done since. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { Handlers } from '../property.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type SeenKind } from '../seen.ts';

export interface Period {
  readonly from: number;
  readonly lengthUs: number;
}

type Renewal = SeenKind<'sessionOpened' | 'sessionRenewed' | 'applied'>;

const noPeriod: Period = { from: 0, lengthUs: 0 };

function longer(known: Period, from: number, to: number): Period {
  return to - from > known.lengthUs ? { from, lengthUs: to - from } : known;
}

export class SessionLife {
  readonly ttlUs: number;
  /** The latest entry that certainly renewed it. */
  renewal: Renewal;
  /** The latest entry that may have renewed it. Only the response shows whether a request was executed. */
  lastEntry: Renewal;
  /** The host that uses it. Null after a crash, and for the spare session of an `open` that was repeated. */
  client: number | null = null;
  /** When its client last resumed; Infinity during a pause. */
  runsSince = 0;
  /** The longest period since `lastEntry` in which a renewal was due, and the client did not try one. */
  silence = noPeriod;
  /** The longest period since `lastEntry` in which no replica led. */
  outage = noPeriod;
  #triedAt = 0;

  constructor(opened: SeenKind<'sessionOpened'>) {
    this.ttlUs = opened.o.ttlUs;
    this.renewal = opened;
    this.lastEntry = opened;
  }

  /** A client may choose when it renews, but half of the time to live must be left for retries. */
  get dueAt(): number {
    return Math.max(this.lastEntry.at, this.runsSince) + this.ttlUs / 2;
  }

  applied(entry: Renewal): void {
    this.lastEntry = entry;
    this.silence = noPeriod;
    this.outage = noPeriod;
  }

  endSilence(at: number): void {
    this.silence = longer(this.silence, Math.max(this.dueAt, this.#triedAt), at);
    this.#triedAt = at;
  }
}

type Ended = (life: SessionLife, end: SeenKind<'sessionEnded'>) => void;

export function followSessions(opened: () => void, ended: Ended): Handlers {
  const order = new LogOrder();
  const lives = new Map<number, SessionLife>();
  /** By host: the session that it uses. */
  const used = new Map<number, SessionLife>();
  const leaders = new Set<number>();
  let ledUntil = 0;

  const stopLeading = (_o: unknown, { node, at }: Envelope): void => {
    if (leaders.delete(node)) ledUntil = at;
  };
  const runSince = (host: number, at: number): void => {
    const life = used.get(host);
    if (life !== undefined) life.runsSince = at;
  };
  return {
    sessionOpened: order.first((o, e) => {
      lives.set(o.session, new SessionLife(seen(o, e)));
      opened();
    }),
    sessionRenewed: order.first((o, e) => {
      const life = lives.get(o.session);
      if (life === undefined) return;
      life.renewal = seen(o, e);
      life.applied(life.renewal);
    }),
    applied(o, e) {
      if (o.number > 0 && !o.repeated && order.isFirst(o.index, e)) lives.get(o.session)?.applied(seen(o, e));
    },
    completed(o) {
      const life = lives.get(o.session);
      if (life?.lastEntry.o.index === o.place && hasSucceeded(o)) life.renewal = life.lastEntry;
    },
    sessionEnded: order.first((o, e) => {
      const life = lives.get(o.session);
      if (life === undefined) return;
      lives.delete(o.session);
      life.endSilence(e.at);
      ended(life, seen(o, e));
    }),
    renewalTried({ session }, { node, at }) {
      const life = session === null ? used.get(node) : lives.get(session);
      if (life === undefined) return;
      if (life.client === null) {
        // The client may have learnt of its session only now.
        life.runsSince = at;
        life.client = node;
        used.set(node, life);
      }
      life.endSilence(at);
    },
    paused: (_o, { node }) => runSince(node, Infinity),
    resumed: (_o, { node, at }) => runSince(node, at),
    crashed(o, e) {
      stopLeading(o, e);
      const life = used.get(e.node);
      if (life !== undefined) life.client = null;
      used.delete(e.node);
    },
    steppedDown: stopLeading,
    leaderElected(_o, { node, at }) {
      if (leaders.size === 0) {
        for (const life of lives.values())
          life.outage = longer(life.outage, Math.max(ledUntil, life.lastEntry.at), at);
      }
      leaders.add(node);
    },
  };
}

function hasSucceeded({ outcome, value }: ObservationOf<'completed'>): boolean {
  return outcome === 'ok' && (value as { readonly error?: unknown } | null)?.error === undefined;
}
