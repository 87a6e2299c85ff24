/**
 * Measures for how long one leader has led a group that works. A leader notices a freeze or a stalled log
 * only after about a second, so there are two measures: the most that it may count, and the least that it
 * must count.
 */
import type { WatchContext } from '../property.ts';

/** Every leader notices a break of this length, besides two heartbeats. */
const noticedUs = 1_250_000;
/** No leader takes a shorter stall for a break. */
const unnoticedUs = 750_000;
const usualHeartbeatUs = 50_000;

export class LeaderClock {
  readonly term: number;
  readonly #noticedUs: number;
  /** The leader has certainly worked without a break since this time. */
  steadySince: number;
  /** The time since the election, without what each break lasted beyond the time to notice it. */
  workedUs = 0;
  #at: number;
  /** When the group was last seen to work. */
  #signAt: number;
  #isPaused = false;
  /** The first and the last entry of its term. 0: none. */
  #first = 0;
  #appended = 0;
  #committed = 0;

  constructor(term: number, electedAt: number, { timings, rhoPpm }: WatchContext) {
    this.term = term;
    this.#noticedUs = (noticedUs + 2 * (timings?.heartbeatUs ?? usualHeartbeatUs)) * (1 + rhoPpm / 500_000);
    this.steadySince = electedAt;
    this.#at = electedAt;
    this.#signAt = electedAt;
  }

  advanceTo(at: number): void {
    if (!this.#isPaused && this.#committed >= this.#appended) this.#signAt = at;
    this.workedUs += Math.max(0, Math.min(at, this.#signAt + this.#noticedUs) - this.#at);
    // An outage before the election lasts until the new leader has committed an entry.
    const isNew = this.#committed < this.#first;
    if (isNew || this.#isPaused || at - this.#signAt > unnoticedUs) this.steadySince = at;
    this.#at = at;
  }

  appended(at: number, index: number): void {
    this.advanceTo(at);
    this.#first ||= index;
    this.#appended = index;
  }

  /** The leader has committed or applied this entry. */
  reached(at: number, index: number): void {
    this.advanceTo(at);
    this.#committed = Math.max(this.#committed, index);
    this.#signAt = at;
  }

  setPaused(at: number, isPaused: boolean): void {
    this.advanceTo(at);
    this.#isPaused = isPaused;
  }
}
