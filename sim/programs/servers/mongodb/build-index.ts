import type { Json, UniqueIndex } from '../../../store.ts';
import { specOf } from './commands/index-spec.ts';
import { MongoError } from './errors.ts';
import { Fields } from './fields.ts';
import type { Collection } from './storage/collection.ts';
import type { Store } from './storage/store.ts';
import type { Doc, Value } from './values/value.ts';

/**
 * Builds an index in each database that has its collection, or that makes it later by a first write.
 * @returns the server's error; null: there was none
 */
export function buildIndex(store: Store, { place, statement }: UniqueIndex): string | null {
  const [key = {}, options] = JSON.parse(`[${statement.split('.createIndex(')[1]!.slice(0, -1)}]`) as Json[];
  const given = new Fields(valueOf({ key, ...(options as object) }) as Doc, 'createIndexes');
  const build = (collection: Collection): void => {
    if (collection.name.slice(collection.name.indexOf('.') + 1) !== place) return;
    store.redefine(collection, [...collection.specs, specOf(given, collection.options.get('collation'))]);
  };
  try {
    for (const collection of store.collections.values()) build(collection);
  } catch (error) {
    if (error instanceof MongoError) return error.message;
    throw error;
  }
  store.afterCreate = build;
  return null;
}

function valueOf(json: Json): Value {
  if (typeof json !== 'object' || json === null) return json;
  if (Array.isArray(json)) return json.map(valueOf);
  return new Map(Object.entries(json).map(([name, value]) => [name, valueOf(value)]));
}
