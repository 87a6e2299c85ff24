/** Inserts or updates documents from plain JSON. Unique indexes and open transactions can refuse that. */
import { ObjectId } from 'bson';
import type { Column, EditResult, Json, RowEdit } from '../../../store.ts';
import { parsed } from '../changes.ts';
import { MongoError } from './errors.ts';
import type { Collection } from './storage/collection.ts';
import type { Store, Write } from './storage/store.ts';
import { Transaction } from './storage/transaction.ts';
import { columnTypeOf, firstDocsOf } from './tables.ts';
import { indexOf, valuesAt } from './values/paths.ts';
import { toJson } from './values/text.ts';
import type { Doc, Value } from './values/value.ts';
import { int, isArray, isDoc } from './values/value.ts';

type TypeAt = (path: string) => Column['type'] | undefined;

export function editIn(store: Store, edit: RowEdit): EditResult {
  const { place, where } = edit;
  if (!place.includes('.')) return { error: `${place} does not name its database` };
  try {
    const collection = store.collections.get(place) ?? (where === undefined ? store.create(place) : null);
    const writes = collection === null ? [] : writesOf(collection, edit);
    if (writes.length === 0) return { error: 'no row matches' };
    rehearse(store, writes);
    store.commit(writes, undefined);
    void store.journal.flush();
    return { row: parsed(toJson(writes[0]!.doc)) };
  } catch (error) {
    if (!(error instanceof MongoError)) throw error;
    return {
      error: error.message.includes('Write conflict') ? 'a transaction has locked it' : error.message,
    };
  }
}

/** So all of them are written, or none. @throws MongoError */
function rehearse(store: Store, writes: readonly Write[]): void {
  const transaction = new Transaction(store);
  try {
    for (const write of writes) transaction.write(write);
  } finally {
    transaction.abort();
  }
}

function writesOf(collection: Collection, { where, set, types = {} }: RowEdit): readonly Write[] {
  const known = firstDocsOf(collection);
  const typesFor =
    (doc: Doc): TypeAt =>
    (path) =>
      types[path] ?? columnTypeOf([doc, ...known].flatMap((one) => storedAt(one, path)));
  const changed = (doc: Doc): Doc =>
    Object.entries(set).reduce(
      (sum, [path, json]) => withValue(sum, path.split('.'), valueOf(json, path, typesFor(doc))) as Doc,
      doc,
    );
  if (where === undefined) {
    // An open transaction may have taken the next ids.
    collection.lastId += 1;
    const doc = changed(new Map([['_id', '_id' in set ? null : new ObjectId()]]));
    return [{ collection, id: collection.lastId, doc }];
  }
  const matches = (doc: Doc): boolean =>
    Object.entries(where).every(([path, json]) => has(doc, path, valueOf(json, path, typesFor(doc))));
  return [...collection.docs]
    .filter(([, doc]) => matches(doc))
    .map(([id, before]) => {
      const doc = changed(before);
      if (toJson(doc.get('_id')!) === toJson(before.get('_id')!)) return { collection, id, doc };
      throw new MongoError('ImmutableField', 'the field _id cannot be changed');
    });
}

function storedAt(doc: Doc, path: string): readonly Value[] {
  return valuesAt(doc, path).values.filter((one) => !isArray(one) || one.length > 0);
}

/** As in a filter, an item stands for its array, and null for a missing field. */
function has(doc: Doc, path: string, wanted: Value): boolean {
  const { isMissing, hasArray } = valuesAt(doc, path);
  const stored = storedAt(doc, path);
  const text = toJson(wanted);
  return (
    (wanted === null && isMissing) ||
    [...stored, ...(hasArray ? [stored] : [])].some((one) => toJson(one) === text)
  );
}

function valueOf(json: Json, path: string, typeAt: TypeAt): Value {
  if (typeof json === 'string') return fromText(json, typeAt(path));
  // As the driver stores it.
  if (typeof json === 'number') return (json | 0) === json ? int(json) : json;
  if (typeof json !== 'object' || json === null) return json;
  if (Array.isArray(json)) return json.map((item: Json) => valueOf(item, path, typeAt));
  return new Map(Object.entries(json).map(([name, one]) => [name, valueOf(one, `${path}.${name}`, typeAt)]));
}

function fromText(text: string, type: Column['type'] | undefined): Value {
  if (type === 'objectId' && /^[\da-f]{24}$/i.test(text)) return new ObjectId(text);
  const isDate = (type === 'timestamp' || type === 'date') && !Number.isNaN(Date.parse(text));
  return isDate ? new Date(text) : text;
}

/** Makes the documents that are missing on the way. @throws MongoError */
function withValue(within: Value | undefined, [name, ...rest]: readonly string[], value: Value): Value {
  if (name === undefined) return value;
  const index = indexOf(name);
  if (isArray(within) && index !== undefined && index <= within.length)
    return within.toSpliced(index, 1, withValue(within[index], rest, value));
  if (within != null && !isDoc(within))
    throw new MongoError('PathNotViable', `the field ${name} cannot be made`);
  return new Map(within).set(name, withValue(within?.get(name), rest, value));
}
