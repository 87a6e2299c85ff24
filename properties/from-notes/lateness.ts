/** Bounds how late a note can be. */
import type { Handlers, Watch, WatchContext } from '../property.ts';
import type { Noted } from './notes.ts';

/** Without a fault, a note is at most this late. TCP repeats a lost response twice in that time. */
export const LATE_US = 1_000_000;
/** Above this rate of losses, a response may need more tries, and so any time. */
const LOSS_MAX_PPM = 1_000;

/** A fault, and the time after it in which retries may still back off. */
interface Trouble {
  readonly fromUs: number;
  toUs: number;
  /** The hosts whose wall clocks jump at its start and its end. */
  readonly jumping: readonly number[];
}

export class Lateness implements Watch {
  readonly on: Handlers;
  /** The most that a note is late without a fault. */
  readonly usualUs: number;
  /** In the order of their starts. */
  readonly #troubles: Trouble[] = [];
  readonly #slowestRate: number;

  constructor({ programs, rhoPpm }: WatchContext) {
    this.#slowestRate = 1 - rhoPpm / 1_000_000;
    const { lossPpm, delay } = programs?.network ?? { lossPpm: 0, delay: { maxUs: 0 } };
    this.usualUs = lossPpm > LOSS_MAX_PPM ? Infinity : LATE_US + 2 * delay.maxUs;
    const byEpisode = new Map<number, Trouble>();
    this.on = {
      faultStarted: ({ episode, fault, targets }, { at }) => {
        const trouble = { fromUs: at, toUs: Infinity, jumping: fault === 'wall-jump' ? targets : [] };
        byEpisode.set(episode, trouble);
        this.#troubles.push(trouble);
      },
      faultEnded: ({ episode }, { at }) => {
        const trouble = byEpisode.get(episode);
        // A backoff that doubles waits at most as long as it has waited so far.
        if (trouble !== undefined) trouble.toUs = at + (at - trouble.fromUs);
      },
    };
  }

  static of(context: WatchContext): Lateness {
    return context.shared('lateness', () => new Lateness(context));
  }

  /** The earliest time of the event that a note describes. */
  earliestUs({ at, node, waitedUs }: Noted<'lock.acquired' | 'lock.written'>): number {
    if (waitedUs === null) return this.#earliestByFaults(at);
    // The program has measured its wait with a clock that may be slow, or may have jumped back.
    const askedUs = at - Math.ceil(waitedUs / this.#slowestRate);
    const jumps = this.#troubles.filter(({ jumping }) => jumping.includes(node));
    if (jumps.length === 0) return askedUs;
    const earliestUs = Math.min(askedUs, this.#earliestByFaults(at));
    return jumps.some(({ toUs }) => toUs >= earliestUs) ? earliestUs : askedUs;
  }

  #earliestByFaults(at: number): number {
    let earliest = at - this.usualUs;
    for (const { fromUs, toUs } of [...this.#troubles].reverse())
      if (toUs >= earliest) earliest = Math.min(earliest, fromUs - this.usualUs);
    return Math.max(0, earliest);
  }

  /** Whether no fault can have delayed a note in this time, or kept it from being made. */
  isFreeOfFaults(fromUs: number, toUs: number): boolean {
    return !this.#troubles.some((trouble) => trouble.fromUs <= toUs && trouble.toUs >= fromUs);
  }
}
