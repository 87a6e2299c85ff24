/** The time and the random numbers that PostgreSQL sees. */

/** The host of the server, at one event. */
export interface Surroundings {
  /** Milliseconds since the epoch. */
  readonly wallMs: number;
  readonly monotonicMs: number;
  readonly below: (bound: number) => number;
}

/** While no run uses the server. */
export const noWorld: Surroundings = { wallMs: 1_700_000_000_000, monotonicMs: 0, below: () => 7 };

/** After this many reads of the clock without a wait, a statement may be waiting for time to pass. */
const FREE_LOOKS = 2_000;
const LOOK_MS = 1 / 256;

export class Clock {
  surroundings = noWorld;
  #looks = 0;
  /** How far another process of this server has got ahead. Its rows must not be from the future. */
  #headStartMs = 0;

  /** How far it is ahead of its host. */
  get aheadMs(): number {
    return Math.max(0, this.#looks - FREE_LOOKS) * LOOK_MS;
  }
  get monotonicMs(): number {
    return this.surroundings.monotonicMs + this.aheadMs;
  }
  get wallMs(): number {
    return this.surroundings.wallMs + Math.max(this.aheadMs, this.#headStartMs);
  }

  /** @param reachedMs the latest monotonic time that a process of this server has seen */
  set(surroundings: Surroundings, reachedMs = 0): void {
    this.#headStartMs = reachedMs - surroundings.monotonicMs;
    this.surroundings = surroundings;
    this.#looks = 0;
  }

  look(): void {
    this.#looks += 1;
  }
}
