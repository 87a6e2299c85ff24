/**
 * A hold stores what has reached one end of a connection while a fault keeps it from the program. TCP has
 * acknowledged it, as a slow proxy would, so nothing times out.
 */
import type { Data, Piece } from './segment.ts';

export class Hold<D extends Data> {
  readonly waiting: (Piece<D> | 'reset')[] = [];
  /** The amount of data that waits. */
  length = 0;
  /** The number of faults that hold the connection; Infinity: it is held for good. */
  count = 0;
  readonly #listeners: (() => void)[] = [];

  /** @param markHit is called whenever something has to wait */
  add(markHit: () => void, count: number): void {
    this.count += count;
    this.#listeners.push(markHit);
  }

  keep(what: Piece<D> | 'reset'): void {
    this.waiting.push(what);
    if (what !== 'reset') this.length += what.data?.length ?? 0;
    for (const markHit of this.#listeners) markHit();
  }
}
