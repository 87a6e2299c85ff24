/**
 * The log of a user's Raft, as far as its notes or its messages show it. It may begin anywhere, and may have
 * holes. The built-in Raft reports every entry, so `LogBook` keeps its logs in arrays, which is faster.
 */

interface Placed {
  readonly index: number;
  readonly term: number;
}

/** The entries by their index. */
export class SparseLog<Entry extends Placed> extends Map<number, Entry> {
  /** Whether the log has an entry of another term at that index. Raft then removes it and all after it. */
  conflictsWith({ index, term }: Placed): boolean {
    return (this.get(index)?.term ?? term) !== term;
  }

  truncate(from: number): void {
    for (const index of this.keys()) if (index >= from) this.delete(index);
  }
}

/** Index and term identify an entry in all logs of a group (Raft paper, section 5.3). */
export function entryKey({ index, term }: Placed): string {
  return `${index} ${term}`;
}
