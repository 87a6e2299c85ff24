/** The values of BSON, with their exact types. Nobody changes a value that is stored. */
import type { Binary, BSONRegExp, Code, Decimal128, MaxKey, MinKey, ObjectId, Timestamp } from 'bson';
import { Int32 } from 'bson';

/** A map, because an object would put the fields `1` and `2` first. */
export type Doc = ReadonlyMap<string, Value>;

/** A `number` is a double, and a `bigint` is a long. */
export type Value =
  | (null | boolean | string | number | bigint | Date | readonly Value[] | Doc)
  | (Int32 | Decimal128 | ObjectId | Binary | BSONRegExp | Timestamp | Code | MinKey | MaxKey);

/** The documents in a message, and paths, may have this many levels. */
export const maxDepth = 200;

export function isDoc(value: Value | undefined): value is Doc {
  return value instanceof Map;
}

export function isArray(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

/** How many documents and arrays lie within each other. */
export function depthOf(value: Value): number {
  if (!isDoc(value) && !isArray(value)) return 0;
  let deepest = 0;
  for (const inner of value.values()) deepest = Math.max(deepest, depthOf(inner));
  return deepest + 1;
}

export function int(value: number): Int32 {
  return new Int32(value);
}

/** Fields that are undefined are left out. */
export function docOf(fields: { readonly [name: string]: Value | undefined }): Doc {
  return new Map(Object.entries(fields).filter((field): field is [string, Value] => field[1] !== undefined));
}
