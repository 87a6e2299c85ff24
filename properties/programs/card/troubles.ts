/** Keeps the faults of a run, each with the workers that it has hit. */
import { sum } from 'd3-array';
import type { LimitCause } from '../../data/card.ts';
import type { Handlers, ProgramsPlan } from '../../property.ts';
import type { Call } from './calls.ts';
import type { FaultEffect, Terms } from './terms.ts';

/** TCP doubles its wait after each lost segment, beginning with 200 ms. */
const FIRST_RESEND_US = 250_000;
/** Drivers of databases look for a server that is back every ten seconds or more often. */
export const RECONNECT_US = 15_000_000;

const BREAKING: readonly FaultEffect[] = ['reset', 'lost-renewal', 'power-cut'];

export interface Trouble {
  readonly effect: FaultEffect;
  readonly isOfServer: boolean;
  /** A fault of a server or of a clock concerns all workers. */
  readonly workers: readonly number[];
  readonly hosts: readonly number[];
  /** The servers that its workers cannot reach. Empty if it hits a worker as a whole, or cuts nothing off. */
  readonly away: readonly number[];
  readonly fromUs: number;
  /** Infinity while it lasts. */
  toUs: number;
  /** How far a clock has jumped. */
  readonly jumpUs: number;
  /** By worker: when a call that began after this fault first got the lock. */
  readonly recoveredUs: Map<number, number>;
  /** The workers that have lost a connection during it, or right after it. */
  readonly disconnected: Set<number>;
  /** By worker: when it first got data after this fault, from a server that the fault had taken away. */
  readonly heardUs: Map<number, number>;
  /** By worker: when a request that arrived after this fault was first followed by data from a server. */
  readonly answeredUs: Map<number, number>;
  /** When one of its workers last got data while it lasted. */
  heardDuringUs: number;
  /** How many calls its workers had open when it began. */
  readonly calls: number;
}

type NewTrouble = Pick<
  Trouble,
  'effect' | 'isOfServer' | 'workers' | 'hosts' | 'away' | 'fromUs' | 'toUs' | 'jumpUs'
>;

/** What the faults of a run need to know of its calls. */
interface Calls {
  readonly open: ReadonlySet<Call>;
  troubled(trouble: Trouble): void;
}

export function isActive({ toUs }: Trouble, nowUs: number): boolean {
  return nowUs < toUs;
}

/** Null: the fault does not keep a worker from talking to its servers. */
export function hindranceOf({ effect, isOfServer }: Trouble): LimitCause | null {
  if (effect === 'delay' || effect === 'clock') return null;
  if (isOfServer || effect === 'cut') return 'cut-off';
  return effect === 'kill' ? null : effect === 'pause' ? 'pause' : 'broken-connection';
}

/** When the retransmissions of TCP have caught up, and a lease from a clock that was ahead is over. */
export function calmFromUs({ effect, fromUs, toUs, jumpUs }: Trouble): number {
  if (effect === 'delay' || effect === 'clock') return toUs + jumpUs;
  return toUs + (toUs - fromUs) + FIRST_RESEND_US;
}

/**
 * Nobody knows how long a client waits before it connects again. So a worker feels a hindrance until it has
 * shown that it reaches its servers, by getting the lock.
 */
export function feltUntilUs(trouble: Trouble, worker: number): number {
  if (hindranceOf(trouble) === null) return trouble.toUs;
  return Math.max(calmFromUs(trouble), trouble.recoveredUs.get(worker) ?? Infinity);
}

export class Troubles {
  /** These handlers begin and end the faults. `onNotes` only learns more about them. */
  readonly on: Handlers;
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
    /** A fault of one process says only in its next observation which one it has hit. */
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

  /** Whether no fault of its own holds up the worker now. Its servers may still be away. */
  isHealthy(worker: number, nowUs: number): boolean {
    return this.#hindering(worker).every((one) => one.isOfServer || !isActive(one, nowUs));
  }

  isPaused(worker: number, nowUs: number): boolean {
    return this.#hindering(worker).some((one) => one.effect === 'pause' && isActive(one, nowUs));
  }

  /** From then on, the worker can use its servers again, as far as this fault is concerned. */
  backUs(trouble: Trouble, worker: number): number {
    const { isOfServer, disconnected, heardUs, recoveredUs } = trouble;
    const { seesWrites, failsOver } = this.#terms;
    const calmUs = calmFromUs(trouble);
    if (!disconnected.has(worker)) return calmUs;
    // Servers that replicate may respond long before they have agreed on a leader.
    const mayRespondEarly = isOfServer && (failsOver || !seesWrites);
    const connectedUs = (mayRespondEarly ? recoveredUs : heardUs).get(worker) ?? Infinity;
    return Math.max(calmUs, Math.min(connectedUs, calmUs + RECONNECT_US));
  }

  /**
   * The calls that may have left a lease or a place in a queue behind, because a fault has hit them. A queue
   * has got past them when a later call has entered.
   */
  get strandedCalls(): number {
    const recent = this.all.filter(({ recoveredUs }) => recoveredUs.size === 0);
    return sum(recent, ({ effect, calls }) => (effect === 'delay' || effect === 'clock' ? 0 : calls));
  }

  /** A call of this worker has got the lock. */
  entered(worker: number, askedUs: number, nowUs: number): void {
    for (const { toUs, recoveredUs } of this.all)
      if (toUs <= askedUs && !recoveredUs.has(worker)) recoveredUs.set(worker, nowUs);
  }

  /** Those that the worker has felt at this time or later. */
  feltSince(worker: number, us: number): readonly Trouble[] {
    return this.all.filter((one) => one.workers.includes(worker) && feltUntilUs(one, worker) >= us);
  }

  /** Null: the fault takes nothing from a lock that is safely stored with a server. */
  lossOf(trouble: Trouble): LimitCause | null {
    const { effect, isOfServer } = trouble;
    const { isDurable, failsOver, dependsOnClocks, serverHosts } = this.#terms;
    if (effect === 'delay') return null;
    // A lock in files also sees the clock in the times of its files.
    const isSeen = this.#read.has(trouble) || serverHosts.length === 0;
    if (!isOfServer) return effect === 'clock' && dependsOnClocks && isSeen ? 'worker-clock' : null;
    if (effect === 'clock') return 'server-clock';
    return failsOver || ((effect === 'kill' || effect === 'power-cut') && !isDurable)
      ? 'server-forgot'
      : null;
  }

  /** The first loss of the run so far. Counters and queues never get over one. */
  get anyLoss(): LimitCause | null {
    return this.all.map((one) => this.lossOf(one)).find((cause) => cause !== null) ?? null;
  }

  /** When the last fault so far is over for good; Infinity during one. */
  get calmUs(): number {
    return Math.max(0, ...this.all.map(calmFromUs));
  }
}
