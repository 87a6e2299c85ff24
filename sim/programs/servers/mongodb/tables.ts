/** Describes a collection as a table, by the fields of its first documents. */
import type { Column, Table } from '../../../store.ts';
import { ROWS_MAX } from '../../../store.ts';
import { parsed } from '../changes.ts';
import type { Collection } from './storage/collection.ts';
import { toJson } from './values/text.ts';
import type { Type } from './values/types.ts';
import { typeOf } from './values/types.ts';
import type { Doc, Value } from './values/value.ts';
import { isArray } from './values/value.ts';

const TYPES: Partial<Record<Type, Column['type']>> = {
  string: 'text',
  int: 'integer',
  long: 'integer',
  double: 'number',
  decimal: 'number',
  bool: 'boolean',
  date: 'timestamp',
  objectId: 'objectId',
  object: 'json',
  array: 'json',
};

export function tableOf(collection: Collection): Table {
  const docs = firstDocsOf(collection);
  const names = new Set(['_id', ...docs.flatMap((doc) => [...doc.keys()])]);
  const columns = [...names].map((name): Column => {
    const values = docs.map((doc) => doc.get(name) ?? null);
    const isUnique = collection.indexes.some((one) => one.isUnique && String(one.paths) === name);
    const items = values.flatMap((value) => (isArray(value) ? value : [value]));
    return {
      name,
      type: columnTypeOf(items) ?? (name === '_id' ? 'objectId' : 'other'),
      ...(values.some(isArray) && { isList: true }),
      ...(name === '_id' && { isKey: true }),
      ...(isUnique && { isUnique }),
    };
  });
  return { place: collection.name, columns, rows: docs.map((doc) => parsed(toJson(doc))) };
}

export function firstDocsOf({ docs }: Collection): readonly Doc[] {
  const first: Doc[] = [];
  for (const [, doc] of docs) {
    if (first.length === ROWS_MAX) break;
    first.push(doc);
  }
  return first;
}

/** @returns undefined if all are null */
export function columnTypeOf(values: readonly Value[]): Column['type'] | undefined {
  const types = values.filter((one) => one !== null).map((one) => TYPES[typeOf(one)] ?? 'other');
  // A driver stores a whole number as an integer, also in a field for prices.
  return types[0] === 'integer' && types.includes('number') ? 'number' : types[0];
}
