/**
 * What a command has read, and whether that still holds when its entry is applied.
 *
 * A leader runs a command before the entries in front of it are applied, because waiting would allow only one
 * command for each round trip. It assumes that the earlier commands take effect, and that nothing else
 * changes a key. That can be wrong: a guard fails, a session ends, or a client writes a key. So the entry
 * names what the command has read, and counts only if the keys are still like that. This is optimistic
 * concurrency control (Kung and Robinson, 1981).
 */
import { byCodeUnit } from '../../text/by-code-unit.ts';
import type { Registers, Stored, Writes } from '../registers/registers.ts';
import type { Keys } from './store.ts';

/** The reads of one command, as its entry holds them. */
export interface Reads {
  /** The last entry that the leader had applied. */
  readonly basis: number;
  /** Missing if there were too many to name. Then the entry counts only directly after `basis`. */
  readonly keys?: readonly KeyRead[] | undefined;
  readonly ranges?: readonly RangeRead[] | undefined;
}

/** The version is 0 if the key was absent. */
type KeyRead = readonly [key: string, version: number];

/**
 * A listing of the keys with a prefix, from `first` to `last`, or to their end. Versions are indexes of the
 * log, so counting is enough: a key that was removed lowers `older`, and one that was written raises `newer`.
 * The newer keys that the listing has expected are also among the reads of single keys.
 */
interface RangeRead {
  readonly prefix: string;
  readonly first: string;
  last?: string | undefined;
  /** How many of its keys were last written up to `basis`, and how many later. */
  older: number;
  newer: number;
}

/** The decisions of a leader about reads. Each planted bug replaces one. */
export interface ReadRules {
  namesKey(version: number): boolean;
  namesRanges(): boolean;
  /** Whether the outcome of a command with so many writes depends on what it has read. */
  dependsOnReads(writes: number): boolean;
}

export const readRules: ReadRules = {
  namesKey: () => true,
  namesRanges: () => true,
  // An error such as "ada has only 5" is as wrong as a write, if her balance has risen meanwhile.
  dependsOnReads: () => true,
};

/** Whether the entry at `index` finds the keys as its command has read them. */
export function areCurrent(
  { basis, keys, ranges = [] }: Reads,
  index: number,
  registers: Registers,
): boolean {
  if (index === basis + 1) return true;
  if (keys === undefined) return false;
  for (const [key, version] of keys) if ((registers.stored(key)?.version ?? 0) !== version) return false;
  return ranges.every(({ prefix, first, last, older, newer }) => {
    for (const [key, { version }] of registers.storedFrom(first, prefix)) {
      if (last !== undefined && key > last) break;
      if (version <= basis) older -= 1;
      else newer -= 1;
    }
    return older === 0 && newer === 0;
  });
}

interface PendingWrite {
  readonly stored: Stored | null;
  readonly index: number;
}

/** The writes that a leader expects of the entries that it has not applied yet. */
export class PendingWrites extends Map<string, PendingWrite> {
  add(index: number, writes: Writes): void {
    for (const [key, stored] of writes) this.set(key, { stored, index });
  }
}

/** In an entry, a read takes at most three bytes for each UTF-16 unit of its key, and so many more. */
const bytesPer = { key: 20, range: 700 } as const;

/** Gives one command the keys with the pending writes, and records what it reads. */
export class RecordedKeys implements Keys {
  readonly #registers: Registers;
  readonly #pending: PendingWrites;
  readonly #rules: ReadRules;
  readonly #versions = new Map<string, number>();
  readonly #ranges: RangeRead[] = [];
  #bytesLeft: number;

  constructor(registers: Registers, pending: PendingWrites, bytesMax: number, rules: ReadRules) {
    this.#registers = registers;
    this.#pending = pending;
    this.#bytesLeft = bytesMax;
    this.#rules = rules;
  }

  stored(key: string): Stored | undefined {
    const pending = this.#pending.get(key);
    const applied = pending === undefined ? this.#registers.stored(key) : undefined;
    const version = pending?.stored ? pending.index : (applied?.version ?? 0);
    if (
      !this.#versions.has(key) &&
      this.#hasRoom(3 * key.length + bytesPer.key) &&
      this.#rules.namesKey(version)
    )
      this.#versions.set(key, version);
    return pending?.stored ?? applied;
  }

  peek(key: string): Stored | undefined {
    return (this.#pending.get(key) ?? { stored: this.#registers.stored(key) }).stored ?? undefined;
  }

  *storedFrom(first: string, prefix: string): Generator<readonly [string, Stored], void> {
    const range: RangeRead = { prefix, first, last: undefined, older: 0, newer: 0 };
    const bytes = 3 * (prefix.length + first.length) + bytesPer.range;
    if (this.#hasRoom(bytes) && this.#rules.namesRanges()) this.#ranges.push(range);
    for (const [key, applied] of this.#withPendingKeys(first, prefix)) {
      const stored = applied ?? this.stored(key);
      if (stored === undefined) continue;
      if (applied === null) range.newer += 1;
      else range.older += 1;
      // A listing with a limit stops here, and does not depend on later keys.
      range.last = key;
      yield [key, stored];
    }
    range.last = undefined;
  }

  /** The keys in order. Those with a pending write have no value. */
  *#withPendingKeys(first: string, prefix: string): Generator<readonly [string, Stored | null], void> {
    const pending = [...this.#pending.keys()].filter((key) => key >= first && key.startsWith(prefix));
    pending.sort(byCodeUnit);
    let next = 0;
    for (const entry of this.#registers.storedFrom(first, prefix)) {
      for (; next < pending.length && (pending[next] as string) <= entry[0]; next += 1)
        yield [pending[next] as string, null];
      if (!this.#pending.has(entry[0])) yield entry;
    }
    for (const key of pending.slice(next)) yield [key, null];
  }

  #hasRoom(bytes: number): boolean {
    this.#bytesLeft -= bytes;
    return this.#bytesLeft >= 0;
  }

  /** @param writes how many keys the command has written */
  reads(basis: number, writes: number): Reads {
    if (!this.#rules.dependsOnReads(writes)) return { basis, keys: [] };
    if (this.#bytesLeft < 0) return { basis };
    return { basis, keys: [...this.#versions], ranges: this.#ranges.length > 0 ? this.#ranges : undefined };
  }
}
