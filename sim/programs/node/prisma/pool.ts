/** The pool of the native engine (quaint, `pooled.rs`): callers wait in order, and for a limited time. */
import type { Guest } from '../../program/guest.ts';
import { Connection } from './connection.ts';
import { maxWaitTimeout, poolTimeout, type Failure } from './failure.ts';
import type { Settings } from './settings.ts';
import { withLimit } from './time-limit.ts';

/** The pool tests a connection before it gives it out, but not more often than this. */
const CHECK_MS = 15_000;

export interface Pooled {
  readonly connection: Connection;
  readonly openedMs: number;
  checkedMs: number;
  usedMs: number;
}

/** The steps of `take` share one time limit. */
interface Wait {
  /** Ends the current step. */
  cancel?: (failure: Failure) => void;
  hasExpired?: boolean;
}

export interface PoolCounts {
  readonly opened: number;
  readonly busy: number;
  readonly idle: number;
  readonly waiting: number;
}

export class Pool {
  readonly #guest: Guest;
  readonly #settings: Settings;
  readonly #idle: Pooled[] = [];
  readonly #queue = new Set<() => void>();
  #busy = 0;
  #opened = 0;
  #isClosed = false;

  constructor(guest: Guest, settings: Settings) {
    this.#guest = guest;
    this.#settings = settings;
  }

  get counts(): PoolCounts {
    return { opened: this.#opened, busy: this.#busy, idle: this.#idle.length, waiting: this.#queue.size };
  }

  /** @param maxWaitMs of an interactive transaction */
  take(maxWaitMs = Infinity): Promise<Pooled> {
    const { poolMs, limit } = this.#settings;
    const wait: Wait = {};
    return withLimit(this.#guest, Math.min(poolMs, maxWaitMs), this.#take(wait), () => {
      wait.hasExpired = true;
      wait.cancel?.(maxWaitMs < poolMs ? maxWaitTimeout() : poolTimeout(poolMs, limit));
    });
  }

  release(pooled: Pooled): void {
    pooled.usedMs = this.#nowMs;
    if (this.#isClosed) pooled.connection.close();
    else this.#idle.push(pooled);
    this.#admitNext();
  }

  /** Requests that have begun may end. */
  close(): void {
    this.#isClosed = true;
    for (const { connection } of this.#idle.splice(0)) connection.close();
  }

  get #nowMs(): number {
    return this.#guest.clockUs / 1000;
  }

  async #take(wait: Wait): Promise<Pooled> {
    if (this.#busy < this.#settings.limit) this.#busy += 1;
    else await this.#waitInQueue(wait);
    try {
      return (await this.#reuse(wait)) ?? (await this.#open(wait));
    } catch (failure) {
      this.#admitNext();
      throw failure;
    }
  }

  #waitInQueue(wait: Wait): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#queue.add(resolve);
      wait.cancel = (failure) => {
        this.#queue.delete(resolve);
        reject(failure);
      };
    });
  }

  #admitNext(): void {
    const [next] = this.#queue;
    if (next === undefined) this.#busy -= 1;
    else this.#queue.delete(next);
    next?.();
  }

  async #reuse(wait: Wait): Promise<Pooled | null> {
    const pooled = this.#idle.pop();
    if (pooled === undefined) return null;
    const { connection, openedMs, checkedMs, usedMs } = pooled;
    const { idleMs, lifetimeMs } = this.#settings;
    const now = this.#nowMs;
    if (now - usedMs > idleMs || now - openedMs > lifetimeMs) connection.close();
    else if (now - checkedMs > CHECK_MS) {
      pooled.checkedMs = now;
      wait.cancel = (failure) => connection.destroy(failure);
      await connection.ping().catch((failure: unknown) => {
        if (wait.hasExpired === true) throw failure;
      });
    }
    return connection.isClosed ? null : pooled;
  }

  async #open(wait: Wait): Promise<Pooled> {
    const connection = new Connection(this.#guest, this.#settings);
    wait.cancel = (failure) => connection.destroy(failure);
    await connection.logIn();
    this.#opened += 1;
    const now = this.#nowMs;
    return { connection, openedMs: now, checkedMs: now, usedMs: now };
  }
}
