/**
 * Saves the collections of a server. A stored document never changes, so a saved state only has to keep those
 * that were replaced since.
 */
import type {
  Change,
  EditResult,
  RowEdit,
  SavedState,
  Store,
  Table,
  UniqueIndex,
  UniqueKey,
  SchemaLine,
} from '../../../store.ts';
import type { Row } from '../changes.ts';
import { changesBetween } from '../changes.ts';
import { buildIndex } from './build-index.ts';
import { editIn } from './edit.ts';
import type { Server } from './server.ts';
import type { Collection } from './storage/collection.ts';
import { tableOf } from './tables.ts';
import { encode } from './values/codec.ts';
import { toJson } from './values/text.ts';
import type { Doc } from './values/value.ts';

interface SavedCollection {
  readonly name: string;
  readonly options: Doc;
  readonly specs: readonly Doc[];
  /** An index that has had an array gives other plans, and so another order of results. */
  readonly wereMultikey: readonly boolean[];
  /** By their ids. Null: the document did not exist. */
  readonly replaced: Map<number, Doc | null>;
}

/** A dropped collection keeps its documents, so it comes back without a copy. */
type State = ReadonlyMap<Collection, SavedCollection>;

export class SavedDocuments implements Store {
  readonly #server: Server;
  readonly #states = new Set<State>();

  constructor(server: Server) {
    this.#server = server;
  }

  obstacle(): string | null {
    const { store, runningCommands } = this.#server;
    if (store.transactions.size > 0) return 'a transaction is open';
    return runningCommands > 0 ? 'a command is running' : null;
  }

  uniqueKeys(): readonly UniqueKey[] {
    return [...this.#server.store.collections].flatMap(([place, { indexes }]) =>
      indexes.flatMap(({ isUnique, paths }) => (isUnique ? [{ place, fields: paths }] : [])),
    );
  }

  addUniqueIndex(index: UniqueIndex): string | null {
    return buildIndex(this.#server.store, index);
  }

  tables(): readonly Table[] {
    const { store, searched } = this.#server;
    return [...new Set([...store.collections.keys(), ...searched])].sort().map((place) => {
      const collection = store.collections.get(place);
      return collection === undefined ? { place, columns: [], rows: [] } : tableOf(collection);
    });
  }

  schema(): readonly SchemaLine[] {
    return [...this.#server.store.collections].flatMap(([place, { options, specs, docs }]): SchemaLine[] => [
      // The options of a view name its source.
      { place, kind: 'code', text: toJson(options) },
      ...specs.map((spec) => ({ place, kind: 'shape', text: toJson(spec) }) as const),
      ...Array.from(docs, ([, doc]) => ({ place, kind: 'row', text: toJson(doc) }) as const),
    ]);
  }

  edit(edit: RowEdit): EditResult {
    return editIn(this.#server.store, edit);
  }

  save(): SavedState {
    const { store } = this.#server;
    const state: State = new Map([...store.collections.values()].map((one) => [one, savedOf(one)]));
    const mark = store.journal.mark();
    const history = [...store.history.changes];
    this.#states.add(state);
    store.beforeWrite = (collection, id, doc) => this.#keep(collection, id, doc);
    return {
      changes: () => this.#changesSince(state),
      obstacle: () => this.obstacle(),
      restore: () => {
        this.#restore(state);
        store.history.changes = [...history];
        store.journal.returnTo(mark);
      },
      release: () => {
        this.#states.delete(state);
        store.journal.forget(mark);
        if (this.#states.size === 0) store.beforeWrite = null;
      },
    };
  }

  /** @returns whether a state has this document */
  #keep(collection: Collection, id: number, after: Doc | null): boolean {
    let isSaved = false;
    for (const state of this.#states) {
      const replaced = state.get(collection)?.replaced;
      if (replaced === undefined) continue;
      const saved = replaced.has(id) ? replaced.get(id)! : (collection.docs.get(id) ?? null);
      if (saved === after) replaced.delete(id);
      else replaced.set(id, saved);
      isSaved ||= saved !== null;
    }
    return isSaved;
  }

  #changesSince(state: State): Change[] {
    const { collections } = this.#server.store;
    const [before, after]: [Row[], Row[]] = [[], []];
    const add = (rows: Row[], name: string, doc: Doc | null | undefined): void => {
      if (doc != null) rows.push(rowOf(name, doc));
    };
    for (const [collection, { name, replaced }] of state) {
      const isInPlace = collections.get(name) === collection;
      for (const [id, doc] of replaced) {
        add(before, name, doc);
        if (isInPlace) add(after, name, collection.docs.get(id));
      }
      if (!isInPlace) for (const [id, doc] of collection.docs) if (!replaced.has(id)) add(before, name, doc);
    }
    for (const [name, collection] of collections)
      if (state.get(collection)?.name !== name) for (const [, doc] of collection.docs) add(after, name, doc);
    return changesBetween(before, after);
  }

  #restore(state: State): void {
    const { store } = this.#server;
    for (const collection of store.collections.values()) collection.isDropped = true;
    store.collections.clear();
    for (const [collection, { name, options, specs, wereMultikey, replaced }] of state) {
      store.collections.set(name, collection);
      collection.name = name;
      collection.options = options;
      collection.isDropped = false;
      // A later index may refuse the saved documents, and an earlier one the present ones.
      collection.indexes = collection.indexes.filter(({ spec }) => specs.includes(spec));
      for (const [id, doc] of [...replaced]) store.put(collection, id, doc);
      collection.setIndexes(specs);
      for (const [i, index] of collection.indexes.entries()) index.isMultikey = wereMultikey[i]!;
    }
  }
}

function savedOf({ name, options, specs, indexes }: Collection): SavedCollection {
  const wereMultikey = indexes.map(({ isMultikey }) => isMultikey);
  return { name, options, specs, wereMultikey, replaced: new Map() };
}

function rowOf(place: string, doc: Doc): Row {
  const exact = Buffer.from(encode(doc)).toString('latin1');
  return { place, key: toJson(doc.get('_id')!), json: toJson(doc), exact };
}
