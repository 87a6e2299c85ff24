/** The commands that create, list and remove indexes. */
import { MongoError } from '../errors.ts';
import { demandUnused } from '../storage/access.ts';
import { compare } from '../values/order.ts';
import { show } from '../values/text.ts';
import type { Doc } from '../values/value.ts';
import { docOf, int, isArray } from '../values/value.ts';
import { existing } from './collections.ts';
import { checkOptions, namedBy, specOf } from './index-spec.ts';
import type { Commands, Request } from './request.ts';
import { namespaceOf, whenUnlocked } from './request.ts';

export const indexes: Commands = {
  createIndexes: {
    writes: true,
    inTransactions: true,
    run: (request) => whenUnlocked(request, () => create(request)),
  },
  dropIndexes: { writes: true, run: (request) => whenUnlocked(request, () => drop(request)) },
  listIndexes: {
    run(request) {
      const { name, specs } = existing(request, namespaceOf(request));
      return request.server.cursors.open(name, specs, { size: Infinity });
    },
  },
};

/** Two indexes with the same key may both exist if one of these differs. */
const distinguishing = ['key', 'collation', 'partialFilterExpression', 'unique', 'sparse'];

function create(request: Request): Doc {
  const { fields, access, server, session, inTransaction } = request;
  const namespace = namespaceOf(request);
  fields.required('indexes');
  if (fields.list('indexes').length === 0)
    throw new MongoError('BadValue', 'Must specify at least one index to create');
  if (!fields.flag('ignoreUnknownIndexOptions')) fields.each('indexes').forEach(checkOptions);
  const isNew = !server.store.collections.has(namespace);
  const collection = access.target(namespace);
  const before = collection.specs;
  const specs = [...before];
  for (const given of fields.each('indexes')) {
    const spec = specOf(given, collection.options.get('collation'));
    if (!isAmong(spec, specs)) specs.push(spec);
  }
  const counts = { numIndexesBefore: int(before.length), numIndexesAfter: int(specs.length) };
  if (specs.length === before.length) return docOf({ ...counts, note: 'all indexes already exist' });
  if (inTransaction && !session!.transaction!.hasFresh(collection))
    throw new MongoError(
      'OperationNotSupportedInTransaction',
      `Cannot create new indexes on existing collection ${namespace} in a multi-document transaction.`,
    );
  demandUnused(server.store, collection);
  server.store.redefine(collection, specs);
  return docOf({ ...counts, createdCollectionAutomatically: isNew });
}

/** @throws MongoError if it contradicts one of them */
function isAmong(spec: Doc, specs: readonly Doc[]): boolean {
  const isSame = (other: Doc, names: readonly string[]): boolean =>
    names.every((name) => compare(other.get(name) ?? null, spec.get(name) ?? null) === 0);
  // Any name stands for the index of `_id`.
  if (isSame(specs[0]!, ['key'])) return true;
  const [named, equivalent] = [['name'], distinguishing].map((names) =>
    specs.find((other) => isSame(other, names)),
  );
  if (named !== undefined && named !== equivalent)
    throw new MongoError(
      'IndexKeySpecsConflict',
      `An existing index has the same name as the requested index. Requested index: ${show(spec)}, existing index: ${show(named)}`,
    );
  if (equivalent === undefined) return false;
  if (named === undefined)
    throw new MongoError(
      'IndexOptionsConflict',
      `Index already exists with a different name: ${equivalent.get('name') as string}`,
    );
  if (isSame(named, ['expireAfterSeconds', 'weights'])) return true;
  throw new MongoError(
    'IndexOptionsConflict',
    `An equivalent index already exists with the same name but different options. Requested index: ${show(spec)}, existing index: ${show(named)}`,
  );
}

function drop(request: Request): Doc {
  const { fields, server } = request;
  const collection = existing(request, namespaceOf(request));
  const { specs } = collection;
  const wanted = fields.required('index');
  const dropped =
    wanted === '*' ? specs.slice(1) : (isArray(wanted) ? wanted : [wanted]).map((one) => namedBy(one, specs));
  if (dropped.includes(specs[0]!)) throw new MongoError('InvalidOptions', 'cannot drop _id index');
  demandUnused(server.store, collection);
  server.store.redefine(
    collection,
    specs.filter((spec) => !dropped.includes(spec)),
  );
  return docOf({ nIndexesWas: int(specs.length) });
}
