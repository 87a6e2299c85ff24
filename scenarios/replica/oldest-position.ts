/** A binary search for the oldest log index after which a watch can still begin. */
export class OldestPosition {
  #refused = -1;
  #accepted: number;
  #tried: number | null = null;

  /** @param newest an index that the replicas have applied lately */
  constructor(newest: number) {
    this.#accepted = newest;
  }

  /** Where to begin the next watch. If the last one has not begun by now, it counts as refused. */
  next(): number {
    if (this.#tried !== null) this.#refused = this.#tried;
    // The edge moves on with each change, so it may pass an index that was accepted.
    this.#accepted = Math.max(this.#accepted, this.#refused + 1);
    this.#tried = Math.ceil((this.#refused + this.#accepted) / 2);
    return this.#tried;
  }

  began(after: number): void {
    if (after !== this.#tried) return;
    this.#accepted = after;
    this.#tried = null;
  }
}
