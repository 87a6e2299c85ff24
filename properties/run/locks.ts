/** Tracks the holders and waiters of the locks of a group, and the hosts of these clients. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { LogOrder } from './log-order.ts';

export interface Waiter {
  readonly session: number;
  readonly number: number;
  /** The log entry that queued it. */
  readonly index: number;
}

export interface LockState {
  /** The owner's session; 0: the lock is free. */
  readonly holder: number;
  /** How often the owner has acquired it. */
  readonly count: number;
  /** The waiters stand in the order of the queue. Each change makes a new array. */
  readonly waiting: readonly Waiter[];
}

type Open = { -readonly [K in keyof LockState]: LockState[K] };
type Kind = (typeof Locks.kinds)[number];

export class Locks {
  /** The kinds of observations that it needs. */
  static readonly kinds = [
    ...(['completed', 'lockQueued', 'lockGranted'] as const),
    ...(['lockReentered', 'lockFreed', 'lockWaitEnded'] as const),
  ] as const;
  readonly #locks = new Map<string, Open>();
  readonly #hosts = new Map<number, number>();
  readonly #order = new LogOrder();

  /** All locks that were ever requested, by name. */
  get all(): ReadonlyMap<string, LockState> {
    return this.#locks;
  }

  /** The host of a session's client; undefined until one of its requests was answered. */
  hostOf(session: number): number | undefined {
    return this.#hosts.get(session);
  }

  /** The locks that clients on a host hold. */
  heldAt(host: number): [name: string, lock: LockState][] {
    return [...this.#locks].filter(([, { holder }]) => holder > 0 && this.#hosts.get(holder) === host);
  }

  /**
   * A client on a host received an answer. Selectors call this directly, because looking up the kind again
   * for each answer would cost more.
   */
  answered(session: number, host: number): void {
    if (session > 0) this.#hosts.set(session, host);
  }

  /** @returns whether it was new: replicas repeat what another one has reported */
  observe(o: ObservationOf<Kind>, { node, seq }: Pick<Envelope, 'node' | 'seq'>): boolean {
    if (o.kind === 'completed') {
      this.answered(o.session, node);
      return true;
    }
    if (!this.#order.isFirst(o.index, seq)) return false;
    let lock = this.#locks.get(o.lock);
    if (lock === undefined) this.#locks.set(o.lock, (lock = { holder: 0, count: 0, waiting: [] }));
    if (o.kind === 'lockFreed') lock.holder = 0;
    else if (o.kind === 'lockReentered') lock.count = o.count;
    else if (o.kind === 'lockQueued') {
      const { session, number, index } = o;
      lock.waiting = [...lock.waiting, { session, number, index }];
    } else if (o.kind === 'lockGranted' || o.kind === 'lockWaitEnded') {
      const { session, number } = o;
      const isIt = (one: Waiter): boolean => one.session === session && one.number === number;
      if (lock.waiting.some(isIt)) lock.waiting = lock.waiting.filter((one) => !isIt(one));
      if (o.kind === 'lockGranted') {
        lock.holder = session;
        lock.count = 1;
      }
    }
    return true;
  }
}
