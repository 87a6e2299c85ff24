/** The log of one replica of a program, as far as its notes or its messages show it. */
import type { Entry } from './could-win.ts';

/** Programs count their entries from 0 or from 1. */
const NO_ENTRY: Entry = { index: -1, term: -1 };

export class KnownLog {
  /** Null: nothing is known of the log, so it lacks no entry. */
  last: Entry | null = null;
  /** By index. Entries before the first one may be in a snapshot. */
  readonly #terms = new Map<number, number>();

  termAt(index: number): number | undefined {
    return this.#terms.get(index);
  }

  lacks({ index, term }: Entry): boolean {
    return this.last !== null && (index > this.last.index || (this.#terms.get(index) ?? term) !== term);
  }

  append({ index, term }: Entry): void {
    if ((this.#terms.get(index) ?? term) !== term) this.truncate(index);
    this.#terms.set(index, term);
    if (this.last === null || index > this.last.index) this.last = { index, term };
  }

  truncate(from: number): void {
    if (this.last === null || from > this.last.index) return;
    for (const index of this.#terms.keys()) if (index >= from) this.#terms.delete(index);
    const term = this.#terms.get(from - 1);
    if (term !== undefined) this.last = { index: from - 1, term };
    else this.last = from <= 1 ? NO_ENTRY : null;
  }

  /** A RequestVote names the last entry of its sender. */
  endAt(last: Entry): void {
    this.truncate(last.index + 1);
    this.append(last);
  }

  /** @param isNew false if the replica may have a snapshot, so that no entries do not mean an empty log */
  replace(entries: readonly Entry[], isNew: boolean): void {
    this.#terms.clear();
    this.last = isNew ? NO_ENTRY : null;
    for (const entry of entries) this.append(entry);
  }
}
