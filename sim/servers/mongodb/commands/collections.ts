/** The commands that create, list and remove collections and databases. */
import { MongoError } from '../errors.ts';
import { compileFilter } from '../language/index.ts';
import { demandUnused } from '../storage/access.ts';
import type { Collection } from '../storage/collection.ts';
import { plainContext } from '../storage/plain-context.ts';
import { completed } from '../values/collation.ts';
import { compare } from '../values/order.ts';
import type { Doc } from '../values/value.ts';
import { docOf, int } from '../values/value.ts';
import type { Commands, Request } from './request.ts';
import { fullNameIn, namespaceOf, NOTHING, whenUnlocked } from './request.ts';

export const collections: Commands = {
  create: { writes: true, inTransactions: true, run: create },
  drop: { writes: true, run: (request) => whenUnlocked(request, () => drop(request)) },
  dropDatabase: {
    writes: true,
    run: (request) => whenUnlocked(request, () => dropAll(request, inDatabase(request))),
  },
  renameCollection: { writes: true, run: (request) => whenUnlocked(request, () => rename(request)) },
  listCollections: { run: listCollections },
  listDatabases: { run: listDatabases },
};

/** @throws MongoError if there is none */
export function existing({ server }: Request, namespace: string): Collection {
  const collection = server.store.collections.get(namespace);
  if (collection !== undefined) return collection;
  throw new MongoError('NamespaceNotFound', `ns does not exist: ${namespace}`);
}

function create(request: Request): Doc {
  const { fields, server, access } = request;
  fields.refuse('capped', 'validator', 'viewOn', 'timeseries', 'clusteredIndex', 'encryptedFields');
  const namespace = namespaceOf(request);
  const options = docOf({ collation: completed(fields.doc('collation')) });
  const known = server.store.collections.get(namespace);
  if (known !== undefined && request.inTransaction)
    throw new MongoError('NamespaceExists', `Collection ${namespace} already exists.`);
  if (known !== undefined && compare(known.options, options) !== 0)
    throw new MongoError(
      'NamespaceExists',
      `namespace ${namespace} already exists, but with different options`,
    );
  if (known === undefined && options.size > 0) server.store.create(namespace, options);
  else access.target(namespace);
  return NOTHING;
}

function drop(request: Request): Doc {
  const ns = namespaceOf(request);
  const collection = request.server.store.collections.get(ns);
  if (collection === undefined) return NOTHING;
  dropAll(request, [collection]);
  return docOf({ nIndexesWas: int(collection.indexes.length), ns });
}

function dropAll({ server: { store } }: Request, all: readonly Collection[]): Doc {
  for (const collection of all) demandUnused(store, collection);
  for (const collection of all) store.drop(collection);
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
  dropAll(request, target === undefined ? [] : [target]);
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

function filtered({ fields }: Request, docs: readonly Doc[]): Doc[] {
  const matches = compileFilter(fields.doc('filter') ?? NOTHING, plainContext(null));
  return docs.filter((doc) => matches(doc) !== null);
}
