/**
 * Decides when to give up on a worker process that fails to load the user's adapter, which is the module that
 * calls the lock. A load may fail for a while, for example because a server is still starting, or because all
 * workers create the same table at once.
 */
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Stated } from './options.ts';
import type { CardConfiguration } from './scripts/script.ts';

/** A worker gives up when it has failed so often, and also for so long. */
const PATIENCE = { failures: 5, us: 3_000_000 };

export class Loads {
  readonly #stated: Pick<Stated, 'adapter' | 'startMs'>;
  /** Under faults, a load may fail through no mistake of the adapter. */
  readonly #hasFaults: boolean;
  readonly #loaded = new Set<number>();
  /** By worker, until its first success. The time is that of the first failure, on the worker's clock. */
  readonly #failing = new Map<number, { count: number; readonly sinceUs: number }>();

  /** @param configuration that of the plan */
  constructor(stated: Pick<Stated, 'adapter' | 'startMs'>, configuration: unknown) {
    const { row = 'no-faults' } = (configuration ?? {}) as Partial<CardConfiguration>;
    this.#stated = stated;
    this.#hasFaults = row !== 'no-faults';
  }

  /** Whether a worker has failed to load the adapter, and has not yet succeeded. */
  get areRetried(): boolean {
    return this.#failing.size > 0;
  }

  succeeded(worker: number): void {
    this.#loaded.add(worker);
    this.#failing.delete(worker);
  }

  /** The process of a worker has ended. @returns the error for the user, if the worker gives up */
  ended(worker: number, nowUs: number, cause: string): CannotRun | null {
    if (this.#loaded.has(worker)) return null;
    const failures = this.#failing.getOrInsertComputed(worker, () => ({ count: 0, sinceUs: nowUs }));
    failures.count += 1;
    const { adapter, startMs = 0 } = this.#stated;
    const isLate = nowUs - failures.sinceUs > startMs * 1_000 + PATIENCE.us;
    if (this.#hasFaults || !isLate || failures.count < PATIENCE.failures) return null;
    return this.#loaded.size === 0
      ? new CannotRun(
          'BAD_ADAPTER',
          `${adapter} ends each time that it is loaded, with ${cause}`,
          'Correct the adapter. It reaches each server by the name that the server has in the option servers.',
        )
      : new CannotRun(
          'BAD_ADAPTER',
          `${adapter} ends each time that worker ${worker + 1} loads it, with ${cause}`,
          'Another worker has loaded it. Correct the adapter so that several processes can load it.',
        );
  }
}
