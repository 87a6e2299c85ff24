/** Reads and writes the fields of documents, and of what clients specify. */
import { MongoError } from '../errors.ts';
import { numberOf } from '../values/numbers.ts';
import type { Doc, Value } from '../values/value.ts';
import { isDoc, maxDepth } from '../values/value.ts';

/** Undefined is a missing field. */
export type Maybe = Value | undefined;

export function fail(code: ConstructorParameters<typeof MongoError>[0], message: string): never {
  throw new MongoError(code, message);
}

/** Clients choose the name, so it may be `constructor`. */
export function entryOf<T>(table: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}

export function firstName(doc: Doc): string {
  return doc.keys().next().value ?? '';
}

export function isOperator(value: Maybe): boolean {
  return isDoc(value) && /^\$(?!(ref|id|db)$)/.test(firstName(value));
}

export function isTrue(value: Maybe): boolean {
  return value != null && value !== false && numberOf(value) !== 0;
}

export function split(path: string): string[] {
  const parts = path.split('.');
  return parts.length > maxDepth ? fail('Overflow', 'FieldPath is too long') : parts;
}

/** The parts of a path in a pipeline, a projection or a sort. */
export function partsOf(path: string): string[] {
  if (path === '') fail(40_352, 'FieldPath cannot be constructed with empty string');
  if (path.endsWith('.')) fail(40_353, "FieldPath must not end with a '.'.");
  const parts = split(path);
  if (parts.includes('')) fail(15_998, 'FieldPath field names may not be empty strings.');
  if (parts.some((part) => /^\$(?!(ref|id|db)$)/.test(part)))
    fail(16_410, "FieldPath field names may not start with '$'. Consider using $getField or $setField.");
  return parts;
}

/** Does not look into arrays. */
export function fieldAt(doc: Doc, parts: readonly string[]): Maybe {
  return parts.reduce<Maybe>((value, part) => (isDoc(value) ? value.get(part) : undefined), doc);
}

/** Replaces whatever is in the way. A missing value removes the field. */
export function withField(doc: Doc, [name, ...rest]: readonly string[], value: Maybe): Doc {
  const copy = new Map(doc);
  const inner = doc.get(name!);
  if (rest.length > 0) copy.set(name!, withField(isDoc(inner) ? inner : new Map(), rest, value));
  else if (value === undefined) copy.delete(name!);
  else copy.set(name!, value);
  return copy;
}
