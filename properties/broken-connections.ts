/** Excuses calls of programs that fail after the faults, because a fault had broken a connection. */

/** Each broken connection may fail once, and pools have several. */
const FAILURES_MAX = 20;
/** Calls of one function that fail so often in a row, and for the whole bound, make no progress. */
const STREAK_LEAST = 3;

export class BrokenConnections {
  readonly #boundUs: number;
  readonly #streaks = new Map<string, { readonly sinceUs: number; failures: number }>();
  #failuresLeft = 0;

  constructor(boundUs: number) {
    this.#boundUs = boundUs;
  }

  faultStarted(): void {
    this.#failuresLeft = FAILURES_MAX;
  }

  /** @param caller a client and a function */
  succeeded(caller: string): void {
    this.#streaks.delete(caller);
  }

  /** Takes each call that began after the healing, and has failed now. */
  excuses(caller: string, invokedUs: number, nowUs: number): boolean {
    const streak = this.#streaks.get(caller) ?? { sinceUs: invokedUs, failures: 0 };
    this.#streaks.set(caller, streak);
    streak.failures += 1;
    this.#failuresLeft -= 1;
    const isStuck = streak.failures >= STREAK_LEAST && nowUs - streak.sinceUs >= this.#boundUs;
    return this.#failuresLeft >= 0 && !isStuck;
  }
}
