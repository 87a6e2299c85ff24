/**
 * The configurations in a replica's log. The latest one is in force as soon as it is appended, committed or
 * not (paper, section 6). If it is truncated, the one before it is in force again.
 */
import { defined } from '../assert.ts';
import { nobody } from './members.ts';
import type { Members } from './members.ts';

interface Placed {
  /** The members are in force from this entry on. */
  readonly index: number;
  readonly members: Members;
}

export class MemberLog {
  /** Ascending, and never empty. The first one was committed at a compaction, or belongs to the founders. */
  #placed: Placed[];

  constructor(index: number, members: Members) {
    this.#placed = [{ index, members }];
  }

  get latest(): Members {
    return defined(this.#placed.at(-1), 'the first members are never removed').members;
  }

  /** The members when the entry at `index` had been appended. */
  at(index: number): Members {
    return this.#placed.findLast((placed) => placed.index <= index)?.members ?? nobody;
  }

  append(index: number, members: Members): void {
    this.#placed.push({ index, members });
  }

  /** Entries from `index` on were removed. @returns whether another configuration is in force now */
  truncateFrom(index: number): boolean {
    const kept = this.#placed.filter((placed, i) => i === 0 || placed.index < index);
    const hasChanged = kept.length < this.#placed.length;
    this.#placed = kept;
    return hasChanged;
  }

  /** A snapshot holds everything up to `index`. */
  compactTo(index: number): void {
    const first = this.#placed.findLastIndex((placed) => placed.index <= index);
    if (first > 0) this.#placed.splice(0, first);
  }

  /** A snapshot has replaced the log. */
  reset(index: number, members: Members): void {
    this.#placed = [{ index, members }];
  }
}
