/** The log in memory: entries base + 1 … lastIndex. A snapshot has the state up to `base`. */
import { assert, brokenInvariant } from '../errors.ts';
import type { Entry } from './entry.ts';

export class RaftLog {
  /** Index and term of the entry before the first one; 0 if there is none. */
  base: number;
  baseTerm: number;
  /** Index of the last entry; `base` if there is none. It is kept, because it is read most often. */
  lastIndex: number;
  readonly #entries: Entry[];
  /**
   * The last copy of entries, and the index before it. A leader sends the same entries to all followers and
   * to its disk.
   */
  #copied: readonly Entry[] = [];
  #copiedAfter = -1;

  constructor(base: number, baseTerm: number, entries: readonly Entry[]) {
    this.base = base;
    this.baseTerm = baseTerm;
    this.lastIndex = base + entries.length;
    this.#entries = entries.slice();
  }

  get lastTerm(): number {
    const length = this.#entries.length;
    return length === 0 ? this.baseTerm : this.#entries[length - 1]!.term;
  }

  get length(): number {
    return this.#entries.length;
  }

  /** The term at `index`; −1 if it is before the base or after the end. */
  termAt(index: number): number {
    if (index === this.base) return this.baseTerm;
    const at = index - this.base - 1;
    return at >= 0 && at < this.#entries.length ? this.#entries[at]!.term : -1;
  }

  at(index: number): Entry {
    const entry = this.#entries[index - this.base - 1];
    if (entry === undefined)
      throw brokenInvariant(`entry ${index} is not in (${this.base}, ${this.lastIndex}]`);
    return entry;
  }

  append(entry: Entry): void {
    if (entry.index !== this.lastIndex + 1)
      throw brokenInvariant(`append of ${entry.index} after ${this.lastIndex}`);
    // V8 does not inline `push` for arrays that began empty.
    this.#entries[this.#entries.length] = entry;
    this.lastIndex = entry.index;
  }

  /** The last entries came together as these: the disk is given the same. */
  endsWith(entries: readonly Entry[]): void {
    this.#copied = entries;
    this.#copiedAfter = this.lastIndex - entries.length;
  }

  /** Removes the entries from `index` on. */
  truncateFrom(index: number): void {
    assert(index > this.base, () => `truncation from ${index} at or below base ${this.base}`);
    this.#copiedAfter = -1;
    const keep = index - this.base - 1;
    while (this.#entries.length > keep) this.#entries.pop();
    this.lastIndex = this.base + this.#entries.length;
  }

  /** Entries (prevIndex, lastIndex], for a follower or the disk. */
  slice(prevIndex: number, lastIndex: number): readonly Entry[] {
    return this.#copy(prevIndex, lastIndex - prevIndex);
  }

  /** `count` entries after `prevIndex`. They change only by a truncation or a reset. */
  #copy(prevIndex: number, count: number): readonly Entry[] {
    if (prevIndex === this.#copiedAfter && count === this.#copied.length) return this.#copied;
    const from = prevIndex - this.base;
    this.#copied = this.#entries.slice(from, from + count);
    this.#copiedAfter = prevIndex;
    return this.#copied;
  }

  /** Removes the entries up to `index`. A durable snapshot must cover them. */
  compactTo(index: number): void {
    assert(
      index >= this.base && index <= this.lastIndex,
      () => `compaction to ${index} outside [${this.base}, ${this.lastIndex}]`,
    );
    const term = this.termAt(index);
    this.#entries.splice(0, index - this.base);
    this.base = index;
    this.baseTerm = term;
  }

  /** An installed snapshot replaces all entries. */
  reset(base: number, baseTerm: number): void {
    while (this.#entries.length > 0) this.#entries.pop();
    this.#copiedAfter = -1;
    this.base = base;
    this.baseTerm = baseTerm;
    this.lastIndex = base;
  }

  /** Paper 5.3, the faster back-off: the last index at or before `index` whose term is at most `term`. */
  hintFor(index: number, term: number): number {
    let hint = index < this.lastIndex ? index : this.lastIndex;
    while (hint > this.base && this.termAt(hint) > term) hint -= 1;
    return hint;
  }
}
