/** The log of one replica of a program, as far as its notes or its messages show it. */
import { SparseLog } from '../sparse-log.ts';
import type { Entry } from './could-win.ts';

/** Programs count their entries from 0 or from 1. */
const NO_ENTRY: Entry = { index: -1, term: -1 };

export class KnownLog {
  /** Null: nothing is known of the log, so it lacks no entry. */
  last: Entry | null = null;
  /** Entries before the first one may be in a snapshot. */
  readonly #entries = new SparseLog<Entry>();

  termAt(index: number): number | undefined {
    return this.#entries.get(index)?.term;
  }

  lacks(entry: Entry): boolean {
    return this.last !== null && (entry.index > this.last.index || this.#entries.conflictsWith(entry));
  }

  append({ index, term }: Entry): void {
    if (this.#entries.conflictsWith({ index, term })) this.truncate(index);
    this.#entries.set(index, { index, term });
    if (this.last === null || index > this.last.index) this.last = { index, term };
  }

  truncate(from: number): void {
    if (this.last === null || from > this.last.index) return;
    this.#entries.truncate(from);
    this.last = this.#entries.get(from - 1) ?? (from <= 1 ? NO_ENTRY : null);
  }

  /** A RequestVote names the last entry of its sender. */
  endAt(last: Entry): void {
    this.truncate(last.index + 1);
    this.append(last);
  }

  /** @param isNew false if the replica may have a snapshot, so that no entries do not mean an empty log */
  replace(entries: readonly Entry[], isNew: boolean): void {
    this.#entries.clear();
    this.last = isNew ? NO_ENTRY : null;
    for (const entry of entries) this.append(entry);
  }
}
