/** The types of BSON, by the names that `$type` gives them. */
import type { Value } from './value.ts';
import { isArray, isDoc } from './value.ts';

export const typeCodes = {
  missing: 0,
  double: 1,
  string: 2,
  object: 3,
  array: 4,
  binData: 5,
  undefined: 6,
  objectId: 7,
  bool: 8,
  date: 9,
  null: 10,
  regex: 11,
  dbPointer: 12,
  javascript: 13,
  symbol: 14,
  javascriptWithScope: 15,
  int: 16,
  timestamp: 17,
  long: 18,
  decimal: 19,
  maxKey: 127,
  minKey: -1,
} as const;

/** The decoder gives no value of a deprecated type. */
export type Type = Exclude<keyof typeof typeCodes, 'undefined' | 'dbPointer' | 'symbol'>;

const classes = {
  Int32: 'int',
  Decimal128: 'decimal',
  ObjectId: 'objectId',
  Binary: 'binData',
  BSONRegExp: 'regex',
  Timestamp: 'timestamp',
  MinKey: 'minKey',
  MaxKey: 'maxKey',
} as const;

export function typeOf(value: Value | undefined): Type {
  if (typeof value === 'string') return 'string';
  if (typeof value === 'number') return 'double';
  if (typeof value === 'bigint') return 'long';
  if (typeof value === 'boolean') return 'bool';
  if (value === undefined) return 'missing';
  if (value === null) return 'null';
  if (isDoc(value)) return 'object';
  if (isArray(value)) return 'array';
  if (value instanceof Date) return 'date';
  if (value._bsontype === 'Code') return value.scope ? 'javascriptWithScope' : 'javascript';
  return classes[value._bsontype];
}

/** The type that a client means by a name or a number. */
export function typeNamed(name: string | number): keyof typeof typeCodes | undefined {
  const found = Object.entries(typeCodes).find(([alias, code]) => alias === name || code === name);
  return found?.[0] as keyof typeof typeCodes | undefined;
}
