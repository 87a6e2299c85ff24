/**
 * Records the faults of one run of a report card, which tests a user's lock under faults. The checkers ask
 * this record whether a fault explains what they have seen, such as two holders at once or a long wait.
 *
 * A *trouble* is one occurrence of a fault, with the workers that it affects. A *worker* is a process that
 * calls the lock, and is known by its index. A *hindrance* is a trouble that keeps a worker from talking to
 * its servers, such as a pause or a partition. Its effect outlasts it: after a partition has healed, TCP must
 * still retransmit, and the client may have to reconnect.
 *
 * A `LimitCause` names a reason why even a correct lock may fail. Times are in virtual microseconds.
 */
import { sum } from 'd3-array';
import type { LimitCause } from '../data/card.ts';
import type { Handlers, ProgramsPlan } from '../../property.ts';
import type { Call } from './calls.ts';
import type { FaultEffect, Terms } from './terms.ts';

/** A bound on TCP's first retransmission timeout, which is 200 ms and doubles after each further loss. */
const FIRST_RESEND_US = 250_000;
/**
 * A bound on the time that a client needs to reconnect. Database drivers retry at least every ten seconds.
 */
export const RECONNECT_US = 15_000_000;

/** The faults that always break a worker's connections. The kill of a server does so, too. */
const BREAKING: readonly FaultEffect[] = ['reset', 'lost-renewal', 'power-cut'];

export interface Trouble {
  readonly effect: FaultEffect;
  /** Whether the fault hits only servers, and no worker's own host or process. */
  readonly isOfServer: boolean;
  /** The workers that the fault affects. A fault of a server, or the jump of any clock, affects all. */
  readonly workers: readonly number[];
  /** The hosts that the fault was aimed at. Empty if it hits a process and not a whole host. */
  readonly hosts: readonly number[];
  /**
   * The servers that this fault makes unreachable. Empty if it is aimed only at a worker, or is a delay or
   * the jump of a clock.
   */
  readonly away: readonly number[];
  readonly fromUs: number;
  /** When the fault ended. Infinity while it lasts. */
  toUs: number;
  /** How far a clock has jumped. */
  readonly jumpUs: number;
  /** By worker: when a call that began after this fault first got the lock. */
  readonly recoveredUs: Map<number, number>;
  /** The workers that lost a connection during the fault, or before TCP had caught up after it. */
  readonly disconnected: Set<number>;
  /**
   * By worker: when it first received data after the fault. If the fault made some servers unreachable, only
   * data from those counts.
   */
  readonly heardUs: Map<number, number>;
  /**
   * By worker: when it first received data after one of its requests had reached a server since the end of
   * the fault. Unlike `heardUs`, this shows that both directions work again.
   */
  readonly answeredUs: Map<number, number>;
  /** When an affected worker last received data during the fault. Until then, it could renew a lease. */
  heardDuringUs: number;
  /** How many calls of the lock were in progress in the affected workers when the fault began. */
  readonly calls: number;
}

type NewTrouble = Pick<
  Trouble,
  'effect' | 'isOfServer' | 'workers' | 'hosts' | 'away' | 'fromUs' | 'toUs' | 'jumpUs'
>;

/** The owner of this record. It supplies the calls in progress, and is told when a fault begins. */
interface Calls {
  readonly open: ReadonlySet<Call>;
  troubled(trouble: Trouble): void;
}

export function isActive({ toUs }: Trouble, nowUs: number): boolean {
  return nowUs < toUs;
}

/**
 * Returns how the fault keeps a worker from talking to its servers, or null if it does not. The kill of a
 * worker gives null, because its calls die with it.
 */
export function hindranceOf({ effect, isOfServer }: Trouble): LimitCause | null {
  if (effect === 'delay' || effect === 'clock') return null;
  if (isOfServer || effect === 'cut') return 'cut-off';
  return effect === 'kill' ? null : effect === 'pause' ? 'pause' : 'broken-connection';
}

/**
 * Returns when the after-effects of a fault are over. TCP doubles its timeout after each loss, so after a
 * partition of 3 s, the next retransmission may take another 3 s. After a clock has jumped 5 s ahead, a lease
 * that was computed from it may last 5 s too long.
 */
export function calmFromUs({ effect, fromUs, toUs, jumpUs }: Trouble): number {
  if (effect === 'delay' || effect === 'clock') return toUs + jumpUs;
  return toUs + (toUs - fromUs) + FIRST_RESEND_US;
}

/**
 * Returns until when the fault may affect this worker. We cannot know how long a client waits before it
 * reconnects. So a hindrance counts until the worker has proved that it reaches its servers, by getting the
 * lock in a new call.
 */
export function feltUntilUs(trouble: Trouble, worker: number): number {
  if (hindranceOf(trouble) === null) return trouble.toUs;
  return Math.max(calmFromUs(trouble), trouble.recoveredUs.get(worker) ?? Infinity);
}

export class Troubles {
  /** The handlers for the observations that begin and end a fault. */
  readonly on: Handlers;
  /** The handlers that add details to known faults, such as a closed connection or a response. */
  readonly onNotes: Handlers;
  /** In the order of their starts. */
  readonly all: Trouble[] = [];
  readonly #terms: Terms;
  /** The jumps of clocks during which a worker on that host has read its clock. */
  readonly #read = new Set<Trouble>();

  constructor(terms: Terms, episodes: ProgramsPlan['episodes'], calls: Calls) {
    this.#terms = terms;
    const { workerHosts, serverHosts, effects } = terms;
    const everyone = [...workerHosts.keys()];
    const byEpisode = new Map<number, Trouble>();
    const add = (trouble: NewTrouble): Trouble => {
      const { effect, isOfServer, workers } = trouble;
      const breaks = effect === 'kill' ? isOfServer : BREAKING.includes(effect);
      const added: Trouble = {
        ...trouble,
        recoveredUs: new Map(),
        disconnected: new Set(breaks ? workers : []),
        heardUs: new Map(),
        answeredUs: new Map(),
        heardDuringUs: 0,
        calls: [...calls.open].filter(({ worker }) => workers.includes(worker)).length,
      };
      this.all.push(added);
      calls.troubled(added);
      return added;
    };
    /**
     * For a lock on files, all workers share one host. `faultStarted` names only that host, so the fault is
     * kept here until `processHit` names the worker.
     */
    let ofProcess: { readonly effect: FaultEffect; readonly episode: number } | null = null;
    this.on = {
      faultStarted: ({ episode, fault, targets }, { at }) => {
        const effect = effects.get(fault) ?? 'cut';
        ofProcess = serverHosts.length === 0 && effect !== 'clock' ? { effect, episode } : null;
        if (ofProcess !== null) return;
        const isOfServer = targets.every((host) => serverHosts.includes(host));
        const isForAll = isOfServer || effect === 'clock';
        const workers = everyone.filter((worker) => isForAll || targets.includes(workerHosts[worker]!));
        const jumpUs = Math.abs(Number(episodes.find(({ id }) => id === episode)?.args['deltaUs'] ?? 0));
        const times = { fromUs: at, toUs: Infinity, jumpUs };
        const hinders = effect !== 'delay' && effect !== 'clock';
        const away = hinders ? targets.filter((host) => serverHosts.includes(host)) : [];
        byEpisode.set(episode, add({ effect, isOfServer, workers, hosts: targets, away, ...times }));
      },
      faultEnded: ({ episode }, { at }) => {
        const trouble = byEpisode.get(episode);
        if (trouble !== undefined) trouble.toUs = at;
      },
      processHit: ({ worker, how, us }, { at }) => {
        if (ofProcess === null) return;
        const workers = how === 'slow' ? everyone : [worker];
        const times = { fromUs: at, toUs: how === 'freeze' ? Infinity : at + us, jumpUs: 0 };
        const whom = { isOfServer: false, workers, hosts: [], away: [] };
        const trouble = add({ effect: ofProcess.effect, ...whom, ...times });
        if (how === 'freeze') byEpisode.set(ofProcess.episode, trouble);
      },
    };
    /** By host: when its latest request arrived at a server. */
    const arrivedUs = new Map<number, number>();
    this.onNotes = {
      cardReadClock: (_, { node }) => {
        for (const one of this.all)
          if (one.effect === 'clock' && one.hosts.includes(node)) this.#read.add(one);
      },
      connectionClosed: (_, { node, at }) => {
        const worker = workerHosts.indexOf(node);
        for (const one of this.#hindering(worker)) if (at <= calmFromUs(one)) one.disconnected.add(worker);
      },
      requestTaken: ({ from }, { at }) => {
        arrivedUs.set(from, at);
      },
      cardHeard: ({ worker, from }, { node, at }) => {
        const noteFirst = (times: Map<number, number>): void => {
          if (!times.has(worker)) times.set(worker, at);
        };
        for (const one of this.#hindering(worker)) {
          if (isActive(one, at)) one.heardDuringUs = at;
          else if (one.away.length === 0 || one.away.includes(from)) noteFirst(one.heardUs);
          if ((arrivedUs.get(node) ?? 0) >= one.toUs) noteFirst(one.answeredUs);
        }
      },
    };
  }

  #hindering(worker: number): readonly Trouble[] {
    return this.all.filter((one) => one.workers.includes(worker) && hindranceOf(one) !== null);
  }

  /** Whether the worker itself is neither paused nor cut off now. Its servers may still be down. */
  isHealthy(worker: number, nowUs: number): boolean {
    return this.#hindering(worker).every((one) => one.isOfServer || !isActive(one, nowUs));
  }

  isPaused(worker: number, nowUs: number): boolean {
    return this.#hindering(worker).some((one) => one.effect === 'pause' && isActive(one, nowUs));
  }

  /** Returns the time from which this fault no longer keeps the worker from using its servers. */
  backUs(trouble: Trouble, worker: number): number {
    const { isOfServer, disconnected, heardUs, recoveredUs } = trouble;
    const { seesWrites, failsOver } = this.#terms;
    const calmUs = calmFromUs(trouble);
    if (!disconnected.has(worker)) return calmUs;
    // Replicated servers may respond long before they have a leader, so only a grant proves recovery.
    const mayRespondEarly = isOfServer && (failsOver || !seesWrites);
    const connectedUs = (mayRespondEarly ? recoveredUs : heardUs).get(worker) ?? Infinity;
    return Math.max(calmUs, Math.min(connectedUs, calmUs + RECONNECT_US));
  }

  /**
   * The number of calls that a fault has interrupted. Each may have left a lease or a place in a queue, which
   * the others must wait out. A fault stops counting once a call that began after it has got the lock.
   */
  get strandedCalls(): number {
    const recent = this.all.filter(({ recoveredUs }) => recoveredUs.size === 0);
    return sum(recent, ({ effect, calls }) => (effect === 'delay' || effect === 'clock' ? 0 : calls));
  }

  /**
   * Records that a call has got the lock. Its worker has thus recovered from each fault that had ended before
   * the call asked, at `askedUs`.
   */
  entered(worker: number, askedUs: number, nowUs: number): void {
    for (const { toUs, recoveredUs } of this.all)
      if (toUs <= askedUs && !recoveredUs.has(worker)) recoveredUs.set(worker, nowUs);
  }

  /** Returns the faults that may have affected the worker at this time or later, with their after-effects. */
  feltSince(worker: number, us: number): readonly Trouble[] {
    return this.all.filter((one) => one.workers.includes(worker) && feltUntilUs(one, worker) >= us);
  }

  /**
   * Returns how the fault may void a lock although its holder stays connected: a server loses its data, or a
   * clock jumps so that the lease ends early. Returns null if it can do neither.
   */
  lossOf(trouble: Trouble): LimitCause | null {
    const { effect, isOfServer } = trouble;
    const { isDurable, failsOver, dependsOnClocks, serverHosts } = this.#terms;
    if (effect === 'delay') return null;
    // A clock's jump matters only if a worker has read that clock. A lock on files may read it indirectly,
    // from the modification time of a file.
    const isSeen = this.#read.has(trouble) || serverHosts.length === 0;
    if (!isOfServer) return effect === 'clock' && dependsOnClocks && isSeen ? 'worker-clock' : null;
    if (effect === 'clock') return 'server-clock';
    return failsOver || ((effect === 'kill' || effect === 'power-cut') && !isDurable)
      ? 'server-forgot'
      : null;
  }

  /**
   * The first result of `lossOf` in this run that is not null. It has no time limit, because a token counter
   * or a queue that has lost data may stay wrong for good.
   */
  get anyLoss(): LimitCause | null {
    return this.all.map((one) => this.lossOf(one)).find((cause) => cause !== null) ?? null;
  }

  /** When all faults so far and their after-effects are over. Infinity while a fault lasts. */
  get calmUs(): number {
    return Math.max(0, ...this.all.map(calmFromUs));
  }
}
