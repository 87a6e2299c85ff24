/** The commands that create, change, list and remove collections and databases. */
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import { compileFilter } from '../language/index.ts';
import { demandUnused } from '../storage/access.ts';
import type { Collection } from '../storage/collection.ts';
import { plainContext } from '../storage/plain-context.ts';
import { sizeOf } from '../values/codec.ts';
import { completed } from '../values/collation.ts';
import { compare } from '../values/order.ts';
import type { Doc } from '../values/value.ts';
import { docOf, int } from '../values/value.ts';
import { withChangedIndex } from './index-spec.ts';
import type { Commands, Request } from './request.ts';
import { fullNameIn, namespaceOf, NOTHING, whenUnlocked } from './request.ts';
import { validationIn } from './validation.ts';

const [PAGE_BYTES, DISK_BYTES] = [4_096, 100e9];

export const collections: Commands = {
  create: { writes: true, inTransactions: true, run: create },
  drop: { writes: true, run: (request) => whenUnlocked(request, () => drop(request)) },
  collMod: { writes: true, run: (request) => whenUnlocked(request, () => modify(request)) },
  dropDatabase: { writes: true, run: (request) => whenUnlocked(request, () => dropDatabase(request)) },
  renameCollection: { writes: true, run: (request) => whenUnlocked(request, () => rename(request)) },
  listCollections: { run: listCollections },
  listDatabases: { run: listDatabases },
  dbStats: { run: statistics },
  dbstats: { run: statistics },
};

/** @throws MongoError if there is none */
export function existing({ server }: Request, namespace: string): Collection {
  const collection = server.store.collections.get(namespace);
  if (collection !== undefined) return collection;
  throw new MongoError('NamespaceNotFound', `ns does not exist: ${namespace}`);
}

function create(request: Request): Doc {
  const { fields, server, access } = request;
  fields.refuse('capped', 'viewOn', 'timeseries', 'clusteredIndex', 'encryptedFields');
  const namespace = namespaceOf(request);
  const options = withOptions(docOf({ collation: completed(fields.doc('collation')) }), fields);
  const known = server.store.collections.get(namespace);
  if (known !== undefined && request.inTransaction)
    throw new MongoError('NamespaceExists', `Collection ${namespace} already exists.`);
  if (known !== undefined && compare(known.options, options) !== 0)
    throw new MongoError(
      'NamespaceExists',
      `namespace ${namespace} already exists, but with different options`,
    );
  access.target(namespace, options);
  return NOTHING;
}

/** Adds the options that `collMod` can change, too. One that is switched off is left out. */
function withOptions(before: Doc, fields: Fields): Doc {
  const images = fields.doc('changeStreamPreAndPostImages');
  const options = new Map([
    ...before,
    ...docOf({ changeStreamPreAndPostImages: images, ...validationIn(fields) }),
  ]);
  if (fields.doc('validator')?.size === 0) options.delete('validator');
  if (images?.get('enabled') === false) options.delete('changeStreamPreAndPostImages');
  return options;
}

function modify(request: Request): Doc {
  const { fields, server } = request;
  fields.refuse(
    'viewOn',
    'pipeline',
    'timeseries',
    'expireAfterSeconds',
    'cappedSize',
    'cappedMax',
    'dryRun',
  );
  const collection = existing(request, namespaceOf(request));
  const options = withOptions(collection.options, fields);
  const usual = docOf({ validationLevel: 'strict', validationAction: 'error' });
  const isValidated = ['validator', ...usual.keys()].some((name) => fields.get(name) !== undefined);
  const missing = isValidated ? [...usual].filter(([name]) => !options.has(name)) : [];
  const { specs, reply } = withChangedIndex(collection.specs, fields);
  demandUnused(server.store, collection);
  server.store.redefine(collection, specs, new Map([...options, ...missing]));
  return reply;
}

function drop(request: Request): Doc {
  const ns = namespaceOf(request);
  const collection = request.server.store.collections.get(ns);
  if (collection === undefined) return NOTHING;
  demandUnused(request.server.store, collection);
  request.server.store.drop(collection);
  return docOf({ nIndexesWas: int(collection.indexes.length), ns });
}

function dropDatabase(request: Request): Doc {
  const [{ store }, all] = [request.server, inDatabase(request)];
  for (const collection of all) demandUnused(store, collection);
  for (const collection of all) store.drop(collection);
  if (all.length > 0) store.noteDropOf(request.database);
  return NOTHING;
}

function rename(request: Request): Doc {
  const { fields, server } = request;
  const collection = existing(request, fields.text('renameCollection'));
  const to = fullNameIn(fields, 'to');
  const target = server.store.collections.get(to);
  if (target === collection) throw new MongoError('IllegalOperation', "Can't rename a collection to itself");
  if (target !== undefined && !fields.flag('dropTarget'))
    throw new MongoError('NamespaceExists', 'target namespace exists');
  demandUnused(server.store, collection);
  if (target !== undefined) demandUnused(server.store, target);
  server.store.rename(collection, to);
  return NOTHING;
}

function inDatabase({ server, database }: Request): Collection[] {
  return [...server.store.collections.values()].filter(({ name }) => name.startsWith(`${database}.`));
}

function listCollections(request: Request): Doc {
  const { fields, server, database } = request;
  const all = inDatabase(request).map(({ name, options, specs }) => {
    const more = fields.flag('nameOnly')
      ? {}
      : { options, info: docOf({ readOnly: false }), idIndex: specs[0] };
    return docOf({ name: name.slice(database.length + 1), type: 'collection', ...more });
  });
  return server.cursors.open(`${database}.$cmd.listCollections`, filtered(request, all), { size: Infinity });
}

function listDatabases(request: Request): Doc {
  const own = [...request.server.store.collections.keys()].map((name) => name.slice(0, name.indexOf('.')));
  const names = [...new Set(['admin', 'config', 'local', ...own])].sort();
  const more = request.fields.flag('nameOnly') ? {} : { sizeOnDisk: 0n, empty: false };
  return docOf({
    databases: filtered(
      request,
      names.map((name) => docOf({ name, ...more })),
    ),
    totalSize: 0n,
  });
}

/** The counts and the size of the documents are exact. The sizes on disk are made up. */
function statistics(request: Request): Doc {
  const all = inDatabase(request);
  const scale = request.fields.count('scale') ?? 1;
  if (scale < 1) throw new MongoError('BadValue', 'Scale factor must be greater than zero');
  const sizes = all.flatMap(({ docs }) => [...docs].map(([, doc]) => sizeOf(doc)));
  const bytes = sizes.reduce((sum, size) => sum + size, 0);
  const indexes = all.flatMap(({ specs }) => specs).length;
  const [stored, indexed] = [bytes + all.length * PAGE_BYTES, indexes * PAGE_BYTES];
  return docOf({
    db: request.database,
    collections: BigInt(all.length),
    views: 0n,
    objects: BigInt(sizes.length),
    avgObjSize: bytes / (sizes.length || 1),
    dataSize: bytes / scale,
    storageSize: stored / scale,
    indexes: BigInt(indexes),
    indexSize: indexed / scale,
    totalSize: (stored + indexed) / scale,
    scaleFactor: BigInt(scale),
    fsUsedSize: (stored + indexed) / scale,
    fsTotalSize: DISK_BYTES / scale,
  });
}

function filtered({ fields }: Request, docs: readonly Doc[]): Doc[] {
  const matches = compileFilter(fields.doc('filter') ?? NOTHING, plainContext(null));
  return docs.filter((doc) => matches(doc) !== null);
}
