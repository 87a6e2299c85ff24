/** Keeps the faults of a run, each with the workers that it has hit. */
import type { LimitCause } from '../data/card.ts';
import type { Handlers, ProgramsPlan } from '../property.ts';
import type { FaultEffect, Terms } from './terms.ts';

/** TCP doubles its wait after each lost segment, beginning with 200 ms. */
const FIRST_RESEND_US = 250_000;

export interface Trouble {
  readonly effect: FaultEffect;
  readonly isOfServer: boolean;
  /** A fault of a server or of a clock concerns all workers. */
  readonly workers: readonly number[];
  readonly hosts: readonly number[];
  readonly fromUs: number;
  /** Infinity while it lasts. */
  toUs: number;
  /** How far a clock has jumped. */
  readonly jumpUs: number;
  /** By worker: when a call that began after this fault first got the lock. */
  readonly recoveredUs: Map<number, number>;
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
  readonly on: Handlers;
  /** In the order of their starts. */
  readonly all: Trouble[] = [];
  readonly #terms: Terms;
  /** The jumps of clocks during which a worker on that host has read its clock. */
  readonly #read = new Set<Trouble>();

  constructor(terms: Terms, episodes: ProgramsPlan['episodes'], onTrouble: (trouble: Trouble) => void) {
    this.#terms = terms;
    const { workerHosts, serverHosts, effects } = terms;
    const everyone = [...workerHosts.keys()];
    const byEpisode = new Map<number, Trouble>();
    const add = (trouble: Omit<Trouble, 'recoveredUs'>): Trouble => {
      const added = { ...trouble, recoveredUs: new Map<number, number>() };
      this.all.push(added);
      onTrouble(added);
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
        byEpisode.set(episode, add({ effect, isOfServer, workers, hosts: targets, ...times }));
      },
      faultEnded: ({ episode }, { at }) => {
        const trouble = byEpisode.get(episode);
        if (trouble !== undefined) trouble.toUs = at;
      },
      processHit: ({ worker, how, us }, { at }) => {
        if (ofProcess === null) return;
        const workers = how === 'slow' ? everyone : [worker];
        const times = { fromUs: at, toUs: how === 'freeze' ? Infinity : at + us, jumpUs: 0 };
        const trouble = add({ effect: ofProcess.effect, isOfServer: false, workers, hosts: [], ...times });
        if (how === 'freeze') byEpisode.set(ofProcess.episode, trouble);
      },
      cardReadClock: (_, { node }) => {
        for (const one of this.all)
          if (one.effect === 'clock' && one.hosts.includes(node)) this.#read.add(one);
      },
    };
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
