/** All collections. Each change is an entry of the journal, and a restart applies those again. */
import type { Doc, Value } from '../values/value.ts';
import { docOf, int } from '../values/value.ts';
import { Collection } from './collection.ts';
import type { Journal } from './journal.ts';
import type { Transaction } from './transaction.ts';

export interface Write {
  readonly collection: Collection;
  readonly id: number;
  /** Null removes the document. */
  readonly doc: Doc | null;
  /** Called when others can see it. */
  readonly onCommit?: (() => void) | undefined;
}

export class Store {
  /** By their names. */
  readonly collections = new Map<string, Collection>();
  /** Only open transactions are in this set. */
  readonly transactions = new Set<Transaction>();
  /** The number of changes so far. */
  version = 0;
  readonly journal: Journal;
  /** Only while a state is saved. @returns whether a state has this document */
  beforeWrite: ((collection: Collection, id: number, doc: Doc | null) => boolean) | null = null;

  /** @param onReceipt gets those of `commit` again */
  constructor(journal: Journal, onReceipt: (receipt: Doc) => void) {
    this.journal = journal;
    for (const entry of journal.entries()) {
      this.#apply(entry);
      if (entry.has('receipt')) onReceipt(entry.get('receipt') as Doc);
    }
  }

  create(name: string, options: Doc = new Map()): Collection {
    const collation = options.get('collation');
    const ofIds = docOf({ v: int(2), key: docOf({ _id: int(1) }), name: '_id_', collation });
    this.#change({ create: name, options, indexes: [ofIds] });
    const collection = this.collections.get(name)!;
    for (const transaction of this.transactions) transaction.noteChangeOf(collection);
    return collection;
  }

  /** @throws MongoError if the documents do not fit a new index */
  setIndexes(collection: Collection, indexes: readonly Doc[]): void {
    this.#change({ of: collection.name, indexes });
    for (const transaction of this.transactions) transaction.noteChangeOf(collection);
  }

  drop({ name }: Collection): void {
    this.#change({ drop: name });
  }

  rename({ name }: Collection, to: string): void {
    this.#change({ rename: name, to });
  }

  /** @param receipt becomes durable together with the writes, so that a retry finds both or neither */
  commit(writes: readonly Write[], receipt: Doc | undefined): void {
    for (const transaction of this.transactions) for (const write of writes) transaction.keepBefore(write);
    this.#change({ writes: writes.map(({ collection, id, doc }) => [collection.name, id, doc]), receipt });
  }

  /** Writes a document without an entry in the journal. */
  put(collection: Collection, id: number, doc: Doc | null): void {
    collection.put(id, doc, this.beforeWrite?.(collection, id, doc));
  }

  #change(fields: { readonly [name: string]: Value | undefined }): void {
    const entry = docOf(fields);
    this.#apply(entry);
    this.journal.append(entry);
  }

  #apply(entry: Doc): void {
    const [kind, subject] = [...entry][0] as [string, string];
    const { collections } = this;
    const indexes = entry.get('indexes') as readonly Doc[];
    if (kind === 'writes') {
      for (const [name, id, doc] of entry.get(kind) as [string, number, Doc | null][])
        this.put(collections.get(name)!, id, doc);
    } else if (kind === 'create')
      collections.set(subject, new Collection(subject, entry.get('options') as Doc, indexes));
    else if (kind === 'of') collections.get(subject)!.setIndexes(indexes);
    else {
      const collection = collections.get(subject)!;
      collections.delete(subject);
      if (kind === 'drop') collection.isDropped = true;
      else collections.set((collection.name = entry.get('to') as string), collection);
    }
    this.version += 1;
  }
}
