/** All collections. Each change is an entry of the journal, and a restart applies those again. */
import type { Doc, Value } from '../values/value.ts';
import { docOf, int } from '../values/value.ts';
import { Collection } from './collection.ts';
import type { Change } from './history.ts';
import { History } from './history.ts';
import type { Journal } from './journal.ts';
import type { Transaction } from './transaction.ts';

export interface Write {
  readonly collection: Collection;
  readonly id: number;
  /** Null removes the document. */
  readonly doc: Doc | null;
  /** As in a change event. Missing: it is no update, or replaces the whole document. */
  readonly updateDescription?: Doc | undefined;
  /** Called when others can see it. */
  readonly onCommit?: (() => void) | undefined;
}

type Effect = Omit<Change, 'position' | 'wallTime'>;
type JournalWrite = [collection: string, id: number, doc: Doc | null, updateDescription: Doc | null];

export class Store {
  /** By their names. */
  readonly collections = new Map<string, Collection>();
  /** Only open transactions are in this set. */
  readonly transactions = new Set<Transaction>();
  readonly history = new History();
  readonly journal: Journal;
  /** Only while a state is saved. @returns whether a state has this document */
  beforeWrite: ((collection: Collection, id: number, doc: Doc | null) => boolean) | null = null;
  /** Only while a fix is tried. */
  afterCreate: ((collection: Collection) => void) | null = null;

  /** @param onReceipt gets those of `commit` again */
  constructor(journal: Journal, onReceipt: (receipt: Doc) => void) {
    this.journal = journal;
    for (const entry of journal.entries()) {
      this.#apply(entry);
      if (entry.has('receipt')) onReceipt(entry.get('receipt') as Doc);
    }
    this.history.markDurable(this.history.time);
    journal.onDurable = (entry) => this.history.markDurable(entry.get('time') as bigint);
  }

  create(name: string, options: Doc = new Map()): Collection {
    const collation = options.get('collation');
    const ofIds = docOf({ v: int(2), key: docOf({ _id: int(1) }), name: '_id_', collation });
    this.#change({ create: name, options, indexes: [ofIds] });
    const collection = this.collections.get(name)!;
    this.afterCreate?.(collection);
    for (const transaction of this.transactions) transaction.noteChangeOf(collection);
    return collection;
  }

  /** @throws MongoError if the documents do not fit a new index */
  redefine(collection: Collection, indexes: readonly Doc[], options = collection.options): void {
    this.#change({ of: collection.name, indexes, options });
    for (const transaction of this.transactions) transaction.noteChangeOf(collection);
  }

  drop({ name }: Collection): void {
    this.#change({ drop: name });
  }

  /** Drops a collection that only a transaction has seen. Change streams get no event. */
  discard({ name }: Collection): void {
    this.#change({ discard: name });
  }

  /** For change streams, after all its collections are dropped. */
  noteDropOf(database: string): void {
    this.#change({ dropDatabase: database });
  }

  /** Replaces a collection that has the new name. */
  rename({ name }: Collection, to: string): void {
    this.#change({ rename: name, to });
  }

  /**
   * @param receipt becomes durable together with the writes, so that a retry finds both or neither
   * @param transaction as in `Change`
   */
  commit(writes: readonly Write[], receipt: Doc | undefined, transaction?: Doc): void {
    for (const other of this.transactions) for (const write of writes) other.keepBefore(write);
    const stored = writes.map(({ collection, id, doc, updateDescription = null }): JournalWrite => [
      collection.name,
      id,
      doc,
      updateDescription,
    ]);
    this.#change({ writes: stored, receipt, transaction });
  }

  /** Writes a document without an entry in the journal. */
  put(collection: Collection, id: number, doc: Doc | null): void {
    collection.put(id, doc, this.beforeWrite?.(collection, id, doc));
  }

  #change(fields: { readonly [name: string]: Value | undefined }): void {
    const entry = docOf({ ...fields, time: this.history.next, wallTime: new Date() });
    this.#apply(entry);
    this.journal.append(entry);
  }

  #apply(entry: Doc): void {
    const [kind, subject] = [...entry][0] as [string, Value];
    const changes =
      kind === 'writes'
        ? (subject as JournalWrite[]).map((write) => this.#applyWrite(write))
        : this.#applyToCatalogue(kind, subject as string, entry);
    const [wallTime, transaction] = [
      entry.get('wallTime') as Date,
      entry.get('transaction') as Doc | undefined,
    ];
    this.history.time = entry.get('time') as bigint;
    for (const change of changes) this.history.add({ ...change, wallTime, transaction });
  }

  #applyWrite([namespace, id, doc, updateDescription]: JournalWrite): Effect {
    const collection = this.collections.get(namespace)!;
    const before = collection.docs.get(id);
    this.put(collection, id, doc);
    const ofOld = updateDescription === null ? 'replace' : 'update';
    return {
      type: doc === null ? 'delete' : before === undefined ? 'insert' : ofOld,
      namespace,
      before,
      after: doc ?? undefined,
      updateDescription: updateDescription ?? undefined,
      keepsImages: collection.options.has('changeStreamPreAndPostImages'),
    };
  }

  #applyToCatalogue(kind: string, namespace: string, entry: Doc): Effect[] {
    const { collections } = this;
    const collection = collections.get(namespace)!;
    const [options, indexes] = [entry.get('options') as Doc, entry.get('indexes') as readonly Doc[]];
    const invalidate = { type: 'invalidate', namespace } as const;
    switch (kind) {
      case 'create':
        collections.set(namespace, new Collection(namespace, options, indexes));
        return [];
      case 'of':
        collection.setIndexes(indexes);
        collection.options = options;
        return [];
      case 'rename': {
        const to = entry.get('to') as string;
        this.#remove(to);
        collections.delete(namespace);
        collections.set((collection.name = to), collection);
        return [{ type: kind, namespace, to }, invalidate, { ...invalidate, namespace: to }];
      }
      case 'dropDatabase':
        return [{ type: kind, namespace }, invalidate];
      default:
        this.#remove(namespace);
        return kind === 'drop' ? [{ type: kind, namespace }, invalidate] : [];
    }
  }

  #remove(name: string): void {
    const collection = this.collections.get(name);
    if (collection !== undefined) collection.isDropped = true;
    this.collections.delete(name);
  }
}
