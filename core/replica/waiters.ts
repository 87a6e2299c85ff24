/** Client attempts whose command is in the log, in the order of their entries. */
import { defined } from '../assert.ts';

/** An attempt that waits until the entry at `index` is applied. */
export interface Waiter {
  readonly to: number;
  readonly attempt: number;
  readonly index: number;
  /** Term of the entry: another entry may replace it at this index. */
  readonly term: number;
}

interface Place {
  waiter: Waiter;
  next: Place | null;
}

/** A linked list: a table that is emptied again and again costs more. */
export class Waiters {
  #first: Place | null = null;
  #last: Place | null = null;

  /** Replaces an attempt at the same index: its entry is gone. */
  add(waiter: Waiter): void {
    const last = this.#last;
    if (last === null || last.waiter.index < waiter.index) {
      const place = { waiter, next: null };
      if (last === null) this.#first = place;
      else last.next = place;
      this.#last = place;
      return;
    }
    // The log was truncated since the last attempts came.
    let at = defined(this.#first, 'a list with a last place has a first one');
    while (at.waiter.index < waiter.index) at = defined(at.next, 'the last index is the highest');
    if (at.waiter.index > waiter.index) {
      at.next = { waiter: at.waiter, next: at.next };
      if (at === this.#last) this.#last = at.next;
    }
    at.waiter = waiter;
  }

  /** The entry at `index` is applied. @returns the attempt that waited for it; earlier ones are dropped */
  take(index: number): Waiter | null {
    while (this.#first !== null && this.#first.waiter.index < index) this.#first = this.#first.next;
    const first = this.#first;
    if (first === null) this.#last = null;
    if (first === null || first.waiter.index !== index) return null;
    this.#first = first.next;
    if (first.next === null) this.#last = null;
    return first.waiter;
  }

  clear(): void {
    this.#first = null;
    this.#last = null;
  }

  list(): readonly Waiter[] {
    const all: Waiter[] = [];
    for (let place = this.#first; place !== null; place = place.next) all.push(place.waiter);
    return all;
  }
}
