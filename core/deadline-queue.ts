/** Many deadlines, of which the next one is found without looking at the others. */
import { defined } from './assert.ts';
import { never } from './never.ts';

/** One deadline of its owner. To cancel it, set `atUs` to `never`. */
export interface Deadline<T> {
  readonly owner: T;
  /** Tells the deadlines of one owner apart. */
  readonly key: number;
  atUs: number;
  /**
   * Where it stands in the queue: at `atUs` or earlier, because most deadlines are moved later before they
   * come.
   */
  queuedAt: number;
  /** The deadline's index in the heap; −1: it is not there. */
  place: number;
}

export function newDeadline<T>(owner: T, key = 0): Deadline<T> {
  return { owner, key, atUs: never, queuedAt: never, place: -1 };
}

/** A binary heap whose items know their places. */
export class DeadlineQueue<T> {
  readonly #heap: Deadline<T>[] = [];

  set(deadline: Deadline<T>, atUs: number): void {
    deadline.atUs = atUs;
    if (deadline.place >= 0 && atUs >= deadline.queuedAt) return;
    if (deadline.place < 0) {
      deadline.place = this.#heap.length;
      this.#heap.push(deadline);
    }
    deadline.queuedAt = atUs;
    this.#up(deadline);
  }

  /** The next deadline that has come; it is over then. `null`: there is none. */
  takeDue(nowUs: number): Deadline<T> | null {
    if (this.nextAtUs() > nowUs) return null;
    const first = defined(this.#heap[0], 'a deadline that has come is in the heap');
    first.atUs = never;
    this.#removeFirst(first);
    return first;
  }

  /** `Number.MAX_SAFE_INTEGER`: there is none. */
  nextAtUs(): number {
    for (let first = this.#heap[0]; first !== undefined; first = this.#heap[0]) {
      if (first.atUs === first.queuedAt) return first.atUs;
      if (first.atUs === never) this.#removeFirst(first);
      else {
        first.queuedAt = first.atUs;
        this.#down(first);
      }
    }
    return never;
  }

  #removeFirst(first: Deadline<T>): void {
    const heap = this.#heap;
    const last = heap.pop();
    first.place = -1;
    if (last === undefined || last === first) return;
    last.place = 0;
    heap[0] = last;
    this.#down(last);
  }

  #up(moved: Deadline<T>): void {
    const heap = this.#heap;
    while (moved.place > 0) {
      const above = defined(heap[(moved.place - 1) >>> 1], 'a heap has no gaps');
      if (above.queuedAt <= moved.queuedAt) return;
      this.#swap(above, moved);
    }
  }

  #down(moved: Deadline<T>): void {
    const heap = this.#heap;
    for (;;) {
      const left = heap[moved.place * 2 + 1];
      const right = heap[moved.place * 2 + 2];
      if (left === undefined) return;
      const below = right !== undefined && right.queuedAt < left.queuedAt ? right : left;
      if (below.queuedAt >= moved.queuedAt) return;
      this.#swap(moved, below);
    }
  }

  #swap(above: Deadline<T>, below: Deadline<T>): void {
    const { place } = above;
    above.place = below.place;
    below.place = place;
    this.#heap[above.place] = above;
    this.#heap[below.place] = below;
  }
}
