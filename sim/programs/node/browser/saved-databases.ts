/**
 * Makes the IndexedDB of the package fake-indexeddb survive the crash of a tab. That package keeps its
 * databases in memory. So each transaction that commits is copied to a place that outlives the program, and
 * the next program writes those copies back before it can open a database itself.
 */

type KeyPath = string | readonly string[] | null;

interface IndexShape {
  readonly name: string;
  readonly keyPath: KeyPath;
  readonly multiEntry: boolean;
  readonly unique: boolean;
}

interface SavedStore {
  readonly keyPath: KeyPath;
  readonly autoIncrement: boolean;
  /** The last key that the store has generated. */
  readonly lastKey: number;
  readonly indexes: readonly IndexShape[];
  /** The package clones each value that it takes or returns, so no program can change these. */
  readonly records: readonly { readonly key: unknown; readonly value: unknown }[];
}

/** By the name of a database: what its transactions have committed. */
export type SavedDatabases = Map<
  string,
  { readonly version: number; readonly stores: Map<string, SavedStore> }
>;

/* The parts of the package that this file uses. Those with `raw` or `_` in their names are private to it. */

interface RawStore extends Pick<SavedStore, 'keyPath' | 'autoIncrement'> {
  readonly keyGenerator: { num: number } | null;
  readonly rawIndexes: ReadonlyMap<string, IndexShape>;
  readonly records: { values(): Iterable<SavedStore['records'][number]> };
}

interface Database {
  readonly name: string;
  readonly version: number;
  readonly _rawDatabase: { readonly rawObjectStores: ReadonlyMap<string, RawStore> };
  close(): void;
  createObjectStore(
    name: string,
    options: object,
  ): {
    readonly _rawObjectStore: RawStore;
    createIndex(name: string, keyPath: KeyPath, options: object): void;
    put(value: unknown, key: unknown): void;
  };
}

export interface Transaction {
  readonly db: Database;
  readonly mode: 'readonly' | 'readwrite' | 'versionchange';
  readonly objectStoreNames: Iterable<string>;
}

interface OpenRequest {
  readonly result: Database;
  addEventListener(type: string, listener: () => void): void;
}

export interface Factory {
  open(name: string, version: number): OpenRequest;
  deleteDatabase(name: unknown): OpenRequest;
  databases(): Promise<readonly { readonly name: string; readonly version: number }[]>;
}

/** Call it once for each instance of the package, before the program gets that. */
export function restoreAll(indexedDB: Factory, saved: SavedDatabases): void {
  // The package serves the requests for one database in their order, so these come first.
  for (const [name, { version, stores }] of saved) {
    const request = indexedDB.open(name, version);
    request.addEventListener('upgradeneeded', () => restore(request.result, stores));
    request.addEventListener('success', () => request.result.close());
  }
  // The package would list only those that it has opened by now.
  indexedDB.databases = () => Promise.resolve([...saved].map(([name, { version }]) => ({ name, version })));
  const deleteDatabase = indexedDB.deleteDatabase.bind(indexedDB);
  indexedDB.deleteDatabase = (name) => {
    const request = deleteDatabase(name);
    request.addEventListener('success', () => saved.delete(String(name)));
    return request;
  };
}

/** Other stores may have changes of transactions that have not committed yet. */
export function save({ db, mode, objectStoreNames }: Transaction, saved: SavedDatabases): void {
  const isUpgrade = mode === 'versionchange';
  const changed = new Set(objectStoreNames);
  const stores = new Map(isUpgrade ? [] : saved.get(db.name)?.stores);
  for (const [name, store] of db._rawDatabase.rawObjectStores)
    if (isUpgrade || changed.has(name)) stores.set(name, copyOf(store));
  saved.set(db.name, { version: db.version, stores });
}

function copyOf({ keyPath, autoIncrement, keyGenerator, rawIndexes, records }: RawStore): SavedStore {
  const shapeOf = ({ name, keyPath, multiEntry, unique }: IndexShape): IndexShape => ({
    name,
    keyPath,
    multiEntry,
    unique,
  });
  return {
    keyPath,
    autoIncrement,
    lastKey: keyGenerator?.num ?? 0,
    indexes: [...rawIndexes.values()].map(shapeOf),
    records: [...records.values()].map(({ key, value }) => ({ key, value })),
  };
}

function restore(db: Database, stores: ReadonlyMap<string, SavedStore>): void {
  for (const [name, { keyPath, autoIncrement, lastKey, indexes, records }] of stores) {
    const store = db.createObjectStore(name, { keyPath, autoIncrement });
    const { keyGenerator } = store._rawObjectStore;
    if (keyGenerator !== null) keyGenerator.num = lastKey;
    for (const index of indexes) store.createIndex(index.name, index.keyPath, index);
    for (const { key, value } of records) store.put(value, keyPath === null ? key : undefined);
  }
}
