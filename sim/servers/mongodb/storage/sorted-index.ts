/** One index of a collection: the keys of its documents, in order. */
import type { Filter } from '../language/index.ts';
import { compileFilter } from '../language/index.ts';
import { numberOf } from '../values/numbers.ts';
import type { Collator } from '../values/order.ts';
import { collatorOf, compare } from '../values/order.ts';
import type { Doc } from '../values/value.ts';
import type { Key } from './index-keys.ts';
import { keysIn } from './index-keys.ts';
import { plainContext } from './plain-context.ts';

/** Both ends belong to it, with all keys that begin with them. */
export interface KeyRange {
  readonly first: Key;
  readonly last: Key;
}

interface Entry {
  readonly key: Key;
  readonly id: number;
}

export class SortedIndex {
  /** As `listIndexes` shows it. */
  readonly spec: Doc;
  readonly name: string;
  readonly paths: readonly string[];
  /** 1 or -1 for each path. */
  readonly directions: readonly number[];
  readonly collator: Collator | null;
  readonly isUnique: boolean;
  readonly isSparse: boolean;
  /** An index for text, places or wildcards stays empty, and no query uses it. */
  readonly isInert: boolean;
  /** Whether a document has ever had an array in it. */
  isMultikey = false;
  /** Null: it has all documents. */
  readonly #partial: Filter | null;
  readonly #entries: Entry[] = [];

  constructor(spec: Doc) {
    const key = spec.get('key') as Doc;
    const partial = spec.get('partialFilterExpression') as Doc | undefined;
    this.spec = spec;
    this.name = spec.get('name') as string;
    this.paths = [...key.keys()];
    this.directions = [...key.values()].map((one) => Math.sign(numberOf(one) ?? 1));
    this.collator = collatorOf(spec.get('collation') as Doc | undefined);
    this.isUnique = this.name === '_id_' || spec.get('unique') === true;
    this.isSparse = spec.get('sparse') === true;
    this.#partial = partial === undefined ? null : compileFilter(partial, plainContext(this.collator));
    this.isInert = [...key].some(
      ([path, kind]) => path.includes('$**') || (typeof kind === 'string' && kind !== 'hashed'),
    );
  }

  /** @throws MongoError if two of its fields are different arrays */
  keysOf(doc: Doc): Key[] {
    if (this.isInert || this.#partial?.(doc) === null) return [];
    const { keys, hasArray } = keysIn(doc, this.paths, this.isSparse);
    this.isMultikey ||= hasArray;
    keys.sort((a, b) => this.compare(a, b));
    return keys.filter((key, i) => i === 0 || this.compare(keys[i - 1]!, key) !== 0);
  }

  /** Over the fields that both have. */
  compare(a: Key, b: Key): number {
    for (let i = 0; i < a.length && i < b.length; i += 1) {
      const order = compare(a[i]!, b[i]!, this.collator);
      if (order !== 0) return order * this.directions[i]!;
    }
    return 0;
  }

  change(id: number, before: Doc | null, after: Doc | null): void {
    const [old, next] = [
      before === null ? [] : this.keysOf(before),
      after === null ? [] : this.keysOf(after),
    ];
    if (old.length === next.length && old.every((key, i) => this.compare(key, next[i]!) === 0)) return;
    for (const key of old) this.#entries.splice(this.#placeOf(key, id), 1);
    for (const key of next) this.#entries.splice(this.#placeOf(key, id), 0, { key, id });
  }

  /** The ids of the documents in a range. It keeps its place by the last key, so it sees later changes. */
  *scan({ first, last }: KeyRange, isBackwards = false): Generator<number> {
    let at = isBackwards ? this.#placeOf(last, Infinity) - 1 : this.#placeOf(first, -Infinity);
    for (let entry = this.#entries[at]; entry !== undefined; entry = this.#entries[at]) {
      if (isBackwards ? this.compare(entry.key, first) < 0 : this.compare(entry.key, last) > 0) return;
      yield entry.id;
      if (this.#entries[at] === entry) at += isBackwards ? -1 : 1;
      else at = isBackwards ? this.#placeOf(entry.key, entry.id) - 1 : this.#placeOf(entry.key, entry.id + 1);
    }
  }

  /** The number of entries before this one. */
  #placeOf(key: Key, id: number): number {
    let [low, high] = [0, this.#entries.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      const entry = this.#entries[middle]!;
      if ((this.compare(entry.key, key) || entry.id - id) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
