/** One index of a collection: the keys of its documents, in order. */
import type { Filter } from '../language/index.ts';
import { compileFilter } from '../language/index.ts';
import { numberOf } from '../values/numbers.ts';
import type { Collator } from '../values/order.ts';
import { collatorOf, compare } from '../values/order.ts';
import type { Doc } from '../values/value.ts';
import { checkIndexable } from './index-checks.ts';
import type { Key } from './index-keys.ts';
import { keysIn } from './index-keys.ts';
import { plainContext } from './plain-context.ts';
import { SortedList } from './sorted-list.ts';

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
  readonly #entries = new SortedList<Entry>((a, b) => this.compare(a.key, b.key) || a.id - b.id);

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

  /** @throws MongoError if it cannot take the document */
  keysOf(doc: Doc): Key[] {
    if (this.#partial?.(doc) === null) return [];
    checkIndexable(doc, this.spec);
    if (this.isInert) return [];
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
    for (const key of old) this.#entries.remove({ key, id });
    for (const key of next) this.#entries.add({ key, id });
  }

  /** The ids of the documents in a range. It keeps its place by the last key, so it sees later changes. */
  *scan({ first, last }: KeyRange, isBackwards = false): Generator<number> {
    const [from, to, step] = isBackwards ? [last, first, -1 as const] : [first, last, 1 as const];
    for (const { key, id } of this.#entries.beyond({ key: from, id: -step * Infinity }, step)) {
      if (step * this.compare(key, to) > 0) return;
      yield id;
    }
  }
}
