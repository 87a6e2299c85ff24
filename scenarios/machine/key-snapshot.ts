/** All keys of a group at one index of its log. It never changes, so checkers can keep many. */
import type { Stored, Writes } from '../../core/machine/registers/registers.ts';
import { valueOf } from '../../core/machine/user/store.ts';
import type { Keys } from '../../core/machine/user/store.ts';
import { countWhile } from '../../core/text/count-while.ts';

type Entry = readonly [key: string, value: Stored];

export class KeySnapshot implements Keys {
  /** Sorted by key. */
  readonly entries: readonly Entry[];

  constructor(entries: readonly Entry[] = []) {
    this.entries = entries;
  }

  stored(key: string): Stored | undefined {
    const entry = this.entries[placeOf(this.entries, key)];
    return entry?.[0] === key ? entry[1] : undefined;
  }

  storedFrom(first: string, prefix: string): readonly Entry[] {
    return this.entries.slice(placeOf(this.entries, first)).filter(([key]) => key.startsWith(prefix));
  }

  after(writes: Writes): KeySnapshot {
    if (writes.size === 0) return this;
    const entries = [...this.entries];
    for (const [key, stored] of writes) {
      const place = placeOf(entries, key);
      const replaced = Number(entries[place]?.[0] === key);
      if (stored === null) entries.splice(place, replaced);
      else entries.splice(place, replaced, [key, stored]);
    }
    return new KeySnapshot(entries);
  }

  /** The value of a key as JSON. */
  shown(key: string): string | undefined {
    const stored = this.stored(key);
    return stored && JSON.stringify(valueOf(stored));
  }

  toJSON(): unknown {
    return Object.fromEntries(this.entries.map(([key, stored]) => [key, valueOf(stored)]));
  }
}

function placeOf(entries: readonly Entry[], key: string): number {
  return countWhile(entries.length, (i) => (entries[i] as Entry)[0] < key);
}
