/**
 * Tracks which backend waits for the locks of which other. A backend cannot pause in the middle of a
 * statement here, because others run in the same memory. So a statement that meets a lock is undone, and
 * tried again when the connection that holds the lock has ended its transaction.
 */

/**
 * `deadlock_timeout`: PostgreSQL looks for a deadlock when a statement has waited for so long. So the one
 * that began to wait first fails.
 */
const DEADLOCK_MS = 1_000;

/** The limits of a wait, in milliseconds. 0: none. */
export interface Limits {
  readonly lockMs?: number;
  readonly statementMs?: number;
}
export type Outcome = 'free' | keyof Limits | Deadlock;

/** Backends that wait for one another, in a circle. */
export interface Deadlock {
  readonly circle: readonly Wait[];
}
export interface Wait {
  readonly backend: number;
  /** `ShareLock on transaction 742` */
  readonly lock: string;
}

interface Waiting extends Wait {
  readonly holders: ReadonlySet<number>;
  readonly end: (outcome: Outcome) => void;
}

export class LockWaits {
  /** By the number of the waiting backend. */
  readonly #waiting = new Map<number, Waiting>();

  wait(backend: number, holders: ReadonlySet<number>, limits: Limits, lock = ''): Promise<Outcome> {
    return new Promise((resolve) => {
      const timers = Object.entries(limits).flatMap(([name, ms]: [string, number]) =>
        ms > 0 ? [setTimeout(() => end(name as keyof Limits), ms)] : [],
      );
      const look = (): void => {
        const circle = this.#circleOf(backend);
        if (circle !== null) end({ circle });
      };
      timers.push(setTimeout(look, DEADLOCK_MS));
      const end = (outcome: Outcome): void => {
        timers.forEach(clearTimeout);
        this.#waiting.delete(backend);
        resolve(outcome);
      };
      this.#waiting.set(backend, { backend, lock, holders, end });
    });
  }

  /** A backend may have released locks. */
  released(by: number): void {
    for (const { holders, end } of [...this.#waiting.values()]) if (holders.has(by)) end('free');
  }

  /** The client of a backend has disconnected. */
  forget(backend: number): void {
    this.#waiting.get(backend)?.end('free');
  }

  /** The waits that lead from a backend back to itself; null: none do. */
  #circleOf(backend: number): readonly Wait[] | null {
    const seen = new Set<number>();
    const search = (one: number): readonly Wait[] | null => {
      const wait = this.#waiting.get(one);
      if (wait === undefined || seen.has(one)) return null;
      seen.add(one);
      if (wait.holders.has(backend)) return [wait];
      for (const holder of wait.holders) {
        const rest = search(holder);
        if (rest !== null) return [wait, ...rest];
      }
      return null;
    };
    return search(backend);
  }
}
