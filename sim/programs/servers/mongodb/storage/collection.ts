/** Documents and their indexes. It checks nothing: `access.ts` decides whether a change is allowed. */
import { MongoError } from '../errors.ts';
import { compare } from '../values/order.ts';
import { show } from '../values/text.ts';
import type { Doc, Value } from '../values/value.ts';
import { Documents } from './documents.ts';
import type { Key } from './index-keys.ts';
import { SortedIndex } from './sorted-index.ts';

/** Another document that has a key of a unique index. */
export interface Duplicate {
  readonly id: number;
  readonly index: SortedIndex;
  readonly key: Key;
}

export class Collection {
  /** With its database: `shop.orders`. */
  name: string;
  options: Doc;
  /** By ids that only the server knows. */
  readonly docs = new Documents();
  indexes: readonly SortedIndex[] = [];
  isDropped = false;
  /** No document has a higher id. */
  lastId = 0;

  constructor(name: string, options: Doc, indexes: readonly Doc[]) {
    this.name = name;
    this.options = options;
    this.setIndexes(indexes);
  }

  get specs(): readonly Doc[] {
    return this.indexes.map(({ spec }) => spec);
  }

  /** @throws MongoError if the documents do not fit a new index. Nothing has changed then */
  setIndexes(specs: readonly Doc[]): void {
    this.indexes = specs.map(
      (spec) => this.indexes.find((index) => compare(index.spec, spec) === 0) ?? this.#built(spec),
    );
  }

  /**
   * @param after null removes the document
   * @param mayReturn whether a removed document may be put back
   */
  put(id: number, after: Doc | null, mayReturn = false): void {
    const before = this.docs.get(id) ?? null;
    for (const index of this.indexes) index.change(id, before, after);
    if (after === null) this.docs.delete(id, mayReturn);
    else this.docs.set(id, after);
    this.lastId = Math.max(this.lastId, id);
  }

  /** @throws MongoError if an index cannot take the document */
  duplicatesOf(id: number, doc: Doc, indexes = this.indexes): Duplicate[] {
    return indexes.flatMap((index) =>
      index.keysOf(doc).flatMap((key) => {
        const ids = index.isUnique ? [...index.scan({ first: key, last: key })] : [];
        return ids.filter((other) => other !== id).map((other) => ({ id: other, index, key }));
      }),
    );
  }

  duplicateError({ index, key }: Duplicate): MongoError {
    const keyValue = new Map(index.paths.map((path, i) => [path, key[i]!]));
    // The real server has only ICU's sort key of such a text, and shows that in hex. This hex is another one.
    const inHex = (value: Value): Value =>
      typeof value === 'string' && index.collator !== null ? Buffer.from(value).toString('hex') : value;
    return new MongoError(
      'DuplicateKey',
      `E11000 duplicate key error collection: ${this.name} index: ${index.name} dup key: ${show(keyValue)}`,
      new Map<string, Value>([
        ['keyPattern', index.spec.get('key')!],
        ['keyValue', new Map([...keyValue].map(([path, value]) => [path, inHex(value)]))],
      ]),
    );
  }

  #built(spec: Doc): SortedIndex {
    const index = new SortedIndex(spec);
    for (const [id, doc] of this.docs) {
      const [duplicate] = this.duplicatesOf(id, doc, [index]);
      if (duplicate !== undefined) throw this.duplicateError(duplicate);
      index.change(id, null, doc);
    }
    return index;
  }
}
