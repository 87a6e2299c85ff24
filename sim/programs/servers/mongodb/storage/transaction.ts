/**
 * A transaction with snapshot isolation. It reads the documents as they were at its beginning. Reads lock
 * nothing, and the second one to write a document fails at once.
 */
import { MongoError } from '../errors.ts';
import type { Doc } from '../values/value.ts';
import type { Access } from './access.ts';
import type { Duplicate } from './collection.ts';
import { Collection } from './collection.ts';
import type { Plan } from './plan.ts';
import { idsOf } from './plan.ts';
import type { Store, Write } from './store.ts';

/** `transactionLifetimeLimitSeconds` */
const LIFETIME_MS = 60_000;

/** By the ids of documents. Null: it does not exist. */
type Versions = Map<number, Doc | null>;

interface Own {
  readonly written: Versions;
  /** The same documents, for their unique keys. */
  readonly indexed: Collection;
}

export class Transaction implements Access {
  readonly keepsOrder = false;
  state: 'open' | 'committed' | 'aborted' = 'open';
  readonly ended: Promise<void>;
  readonly #store: Store;
  /** Has each collection that it has used. */
  readonly #own = new Map<Collection, Own>();
  /** The documents that others have changed since it began, as they were then. */
  readonly #before = new Map<Collection, Versions>();
  readonly #created = new Set<Collection>();
  /** The collections that others have created, or whose indexes have changed, since it began. */
  readonly #changed = new Set<Collection>();
  /** Another transaction has created one of its new collections, and has committed first. */
  #hasLostRace = false;
  /** A change of these collections waits for its end. No other transaction may begin to use them. */
  readonly holdsUp = new Set<Collection>();
  /** In their order, because each is an event of change streams. */
  readonly #writes: Write[] = [];
  readonly #timer = setTimeout(() => this.abort(), LIFETIME_MS);
  #resolve!: () => void;

  constructor(store: Store) {
    this.#store = store;
    this.ended = new Promise((resolve) => (this.#resolve = resolve));
    store.transactions.add(this);
  }

  target(name: string, options?: Doc): Collection {
    const known = this.#store.collections.get(name);
    const collection = known ?? this.#store.create(name, options);
    const isNew = known === undefined || this.#others.some((one) => one.#created.has(collection));
    if (isNew) this.#created.add(collection);
    return collection;
  }

  *scan(collection: Collection, plan: Plan): Generator<readonly [number, Doc]> {
    const { index, isBackwards } = plan;
    const isCommitted = this.#ownIn(collection).written.size === 0 && !this.#before.has(collection);
    if (index === null || isCommitted) return yield* this.#candidates(collection, plan);
    const found = [...this.#candidates(collection, plan)]
      .map(([id, doc]) => ({ id, key: index.keysOf(doc).at(isBackwards ? -1 : 0) ?? [] }))
      .sort((a, b) => (index.compare(a.key, b.key) || a.id - b.id) * (isBackwards ? -1 : 1));
    for (const { id } of found) {
      const doc = this.read(collection, id);
      if (doc !== null) yield [id, doc];
    }
  }

  *#candidates(collection: Collection, plan: Plan): Generator<readonly [number, Doc]> {
    const { written } = this.#ownIn(collection);
    const seen = new Set<number>();
    // The index knows only the newest committed version of each document.
    for (const ids of [
      () => idsOf(collection, plan),
      () => [...(this.#before.get(collection)?.keys() ?? []), ...written.keys()],
    ])
      for (const id of ids()) {
        const doc = seen.has(id) ? null : this.read(collection, id);
        seen.add(id);
        if (doc !== null) yield [id, doc];
      }
  }

  read(collection: Collection, id: number): Doc | null {
    const versions = [this.#own.get(collection)?.written, this.#before.get(collection)];
    return (versions.find((one) => one?.has(id)) ?? collection.docs).get(id) ?? null;
  }

  write(write: Write): void {
    const { collection, id, doc } = write;
    if (this.state !== 'open') throw new MongoError('NoSuchTransaction', 'Transaction has been aborted.');
    const { written, indexed } = this.#ownIn(collection);
    if (this.#changed.has(collection) && !this.#created.has(collection))
      throw writeConflict(`Unable to write to collection '${collection.name}' due to catalog changes`);
    const committed =
      doc === null ? [] : collection.duplicatesOf(id, doc).filter((one) => !written.has(one.id));
    const isChanged = [write, ...committed].some((one) => this.#before.get(collection)?.has(one.id));
    if (isChanged || this.#others.some((one) => one.blocks(write, committed)))
      throw writeConflict('Write conflict during plan execution and yielding is disabled.');
    const [duplicate] = [...committed, ...(doc === null ? [] : indexed.duplicatesOf(id, doc))];
    if (duplicate !== undefined) throw collection.duplicateError(duplicate);
    written.set(id, doc);
    indexed.put(id, doc);
    this.#writes.push(write);
  }

  /** Whether it has written that document, one of these, or one with the same unique key. */
  blocks({ collection, id, doc }: Write, duplicates: readonly Duplicate[]): boolean {
    const own = this.#own.get(collection);
    if (own === undefined) return false;
    if (own.written.has(id) || duplicates.some((one) => own.written.has(one.id))) return true;
    return doc !== null && own.indexed.duplicatesOf(id, doc).length > 0;
  }

  uses(collection: Collection): boolean {
    return this.#own.has(collection);
  }

  /** Whether it has created the collection, and nobody has used it since. */
  hasFresh(collection: Collection): boolean {
    return this.#created.has(collection) && collection.lastId === 0 && !this.uses(collection);
  }

  /** Call it before another one's write takes effect. */
  keepBefore({ collection, id }: Write): void {
    const versions: Versions = this.#before.get(collection) ?? new Map();
    this.#before.set(collection, versions);
    if (!versions.has(id)) versions.set(id, collection.docs.get(id) ?? null);
  }

  noteChangeOf(collection: Collection): void {
    this.#changed.add(collection);
  }

  /** @param identity as in `Change.transaction` */
  commit(receipt: Doc, identity: Doc): void {
    if (this.#hasLostRace) throw writeConflict('Collection namespace is already in use.');
    for (const other of this.#others)
      other.#hasLostRace ||= [...this.#created].some((one) => other.#created.has(one));
    this.#end('committed');
    this.#store.commit(this.#writes, receipt, identity);
    for (const { onCommit } of this.#writes) onCommit?.();
  }

  abort(): void {
    if (this.state !== 'open') return;
    this.#end('aborted');
    const isUnused = (collection: Collection): boolean =>
      !collection.isDropped &&
      collection.docs.size === 0 &&
      collection.indexes.length === 1 &&
      ![...this.#store.transactions].some((one) => one.uses(collection));
    for (const collection of [...this.#created].filter(isUnused)) this.#store.discard(collection);
  }

  get #others(): Transaction[] {
    return [...this.#store.transactions].filter((one) => one !== this);
  }

  #end(state: Transaction['state']): void {
    this.state = state;
    clearTimeout(this.#timer);
    this.#store.transactions.delete(this);
    this.#resolve();
  }

  #ownIn(collection: Collection): Own {
    const { name, options, specs } = collection;
    if (!this.uses(collection) && this.#others.some(({ holdsUp }) => holdsUp.has(collection)))
      throw new MongoError(
        'LockTimeout',
        `Unable to acquire IX lock on '{Collection : ${name}}' within 5ms.`,
      );
    const own = this.#own.get(collection) ?? {
      written: new Map(),
      indexed: new Collection(name, options, specs),
    };
    this.#own.set(collection, own);
    return own;
  }
}

function writeConflict(cause: string): MongoError {
  const text = `Caused by :: ${cause} :: Please retry your operation or multi-document transaction.`;
  return new MongoError('WriteConflict', text);
}
