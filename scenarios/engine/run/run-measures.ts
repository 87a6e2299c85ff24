/**
 * Measures a run from its observations: how long groups had no leader or could not commit, and how long
 * operations, leases and barriers took. It does not check. Intervals that do not end within the run are not
 * counted.
 */
import type { Envelope, Observation, ObservationOf } from '../../../core/observe.ts';
import { IdTable } from '../../../properties/history/id-table.ts';
import { LogOrder } from '../../../properties/run/log-order.ts';
import { Leaders } from '../../../properties/run/leaders.ts';
import { routed } from '../../../properties/per-group.ts';
import type { GroupFacts, Handlers } from '../../../properties/property.ts';
import { HistogramRecorder } from '../../../reports/result/counts/histogram.ts';
import type { Measures } from '../../../reports/result/counts/measures.ts';

export class RunMeasures {
  readonly #leader = new HistogramRecorder();
  readonly #unavailable = new HistogramRecorder();
  readonly #operation = new HistogramRecorder();
  readonly #lease = new HistogramRecorder();
  readonly #barrier = new HistogramRecorder();

  /** Returns the handlers; `groups` if the run has several. */
  on(groups: readonly GroupFacts[] | undefined): Handlers {
    const ofGroup = (): Handlers => ({
      ...watchLeaders(this.#leader, this.#unavailable),
      ...watchSpans(['lockGranted', 'lockFreed'], (o) => o.lock, this.#lease),
      ...watchSpans(['barrierArrived', 'barrierAnswered'], (o) => `${o.session}/${o.number}`, this.#barrier),
    });
    return {
      ...(groups === undefined ? ofGroup() : routed(groups, ofGroup)),
      ...watchOperations(this.#operation),
    };
  }

  taken(): Measures {
    return {
      leader: this.#leader.taken(),
      unavailable: this.#unavailable.taken(),
      operation: this.#operation.taken(),
      lease: this.#lease.taken(),
      barrier: this.#barrier.taken(),
    };
  }
}

const never = -1;

/**
 * Tracks the newest leader of a group. It is lost when it steps down, crashes, stops or pauses. A leader that
 * is cut off notices nothing until it steps down, and another one may lead by then. In that case it counts as
 * lost from the first candidacy after the last entry that it committed.
 */
function watchLeaders(toLeader: HistogramRecorder, unavailable: HistogramRecorder): Handlers {
  const leaders = new Leaders();
  /** Start of the time without a leader; `never` if there is one. */
  let searchingSince = 0;
  /** Start of the time without a leader that has committed an entry; `never` if there is one. */
  let unavailableSince = 0;
  /** When the leader paused; `never` if it runs. */
  let pausedAt = never;
  /** The first candidacy since the leader committed an entry. */
  let candidacyAt = never;

  const search = (at: number): void => {
    if (searchingSince === never) searchingSince = at;
    if (unavailableSince === never) unavailableSince = at;
  };
  const availableAgain = (at: number): void => {
    if (unavailableSince === never) return;
    unavailable.add(at - unavailableSince);
    unavailableSince = never;
  };
  const lost = (o: Observation, e: Envelope): void => {
    const isCurrent = e.node === leaders.current;
    leaders.observe(o, e);
    if (!isCurrent) return;
    pausedAt = never;
    search(e.at);
  };
  return {
    campaigned(_o, { at }) {
      if (candidacyAt === never) candidacyAt = at;
    },
    leaderElected(o, e) {
      leaders.observe(o, e);
      // This host was elected in an older term than the newest leader, so it leads no longer.
      if (leaders.current !== e.node) return;
      const begun = candidacyAt === never ? e.at : candidacyAt;
      const since = searchingSince === never ? begun : searchingSince;
      toLeader.add(e.at - since);
      if (unavailableSince === never) unavailableSince = since;
      searchingSince = never;
      pausedAt = never;
    },
    committed({ leading }, { node, at }) {
      if (!leading || node !== leaders.current) return;
      candidacyAt = never;
      availableAgain(at);
    },
    steppedDown: lost,
    crashed: lost,
    stopped: lost,
    paused(_o, { node, at }) {
      if (node !== leaders.current) return;
      pausedAt = at;
      search(at);
    },
    /** The host still leads, unless another leader was elected in the meantime. */
    resumed(_o, { node, at }) {
      if (node !== leaders.current || pausedAt === never) return;
      searchingSince = never;
      if (unavailableSince === pausedAt) availableAgain(at);
      pausedAt = never;
    },
  };
}

/** A process has one open operation at a time, so there are never more entries than processes. */
function watchOperations(latency: HistogramRecorder): Handlers {
  const invoked = new IdTable<number>();
  return {
    invoked: (o, e) => invoked.set(o.process, e.at),
    completed: (o, e) => {
      const since = invoked.get(o.process);
      if (since !== undefined && o.outcome === 'ok') latency.add(e.at - since);
      invoked.delete(o.process);
    },
  };
}

/**
 * Times from a beginning to its end, each as the first replica reports it. The trackers of `properties/run/`
 * also follow queues and participants, and every run of a campaign would pay for that.
 */
function watchSpans<B extends Begun, E extends Ended>(
  [begun, ended]: readonly [B, E],
  keyOf: (observation: ObservationOf<B | E>) => string,
  lengths: HistogramRecorder,
): Handlers {
  const order = new LogOrder();
  const since = new Map<string, number>();
  return {
    [begun]: (o: ObservationOf<B>, e: Envelope) => {
      if (order.isFirst(o.index, e.seq)) since.set(keyOf(o), e.at);
    },
    [ended]: (o: ObservationOf<E>, e: Envelope) => {
      if (!order.isFirst(o.index, e.seq)) return;
      const key = keyOf(o);
      const from = since.get(key);
      if (from !== undefined) lengths.add(e.at - from);
      since.delete(key);
    },
  };
}

type Begun = 'lockGranted' | 'barrierArrived';
type Ended = 'lockFreed' | 'barrierAnswered';
