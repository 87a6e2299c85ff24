/** The keywords of `$jsonSchema` share these types and helpers. */
import { integerOf } from '../../values/numbers.ts';
import { keyOf } from '../../values/order.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail } from '../fields.ts';

/** The fields that tell why a value breaks a rule, as the real server has them in `errInfo`. */
export type Breach = Readonly<Record<string, Maybe>>;

export interface Schema {
  /** Its `title` and `description`. */
  readonly notes: Breach;
  /** @returns a document for each rule that the value breaks */
  check(value: Value): Doc[];
}

/** One use of a keyword. */
export interface Site {
  readonly name: string;
  readonly siblings: Doc;
  /** The keyword with its operand. */
  readonly specifiedAs: Doc;
  compile(schema: Value): Schema;
}

/** Its rule gives null for a value that keeps it, and for one of a type that it is not about. */
export type Keyword = (operand: Value, site: Site) => (value: Value) => Breach | null;
export type Keywords = Readonly<Record<string, Keyword>>;

export function mistyped({ name }: Pick<Site, 'name'>, wanted: string): never {
  return fail('TypeMismatch', `$jsonSchema keyword '${name}' must be ${wanted}`);
}

export function malformed({ name }: Pick<Site, 'name'>, problem: string): never {
  return fail('FailedToParse', `$jsonSchema keyword '${name}' ${problem}`);
}

export function asSet(operand: Value, site: Site): readonly Value[] {
  if (!isArray(operand)) mistyped(site, 'an array');
  if (operand.length === 0) malformed(site, 'cannot be an empty array');
  if (new Set(operand.map(identityOf)).size < operand.length)
    malformed(site, 'array cannot contain duplicate values');
  return operand;
}

export function asNames(operand: Value, site: Site): string[] {
  return asSet(operand, site).map((one) =>
    typeof one === 'string' ? one : mistyped(site, 'an array of strings'),
  );
}

/** For `minItems`, `maxLength` and their kind. @returns whether a size is allowed */
export function limitOf(operand: Value, site: Site): (size: number) => boolean {
  const limit = integerOf(operand) ?? -1;
  if (limit < 0) malformed(site, 'must be a non-negative integer');
  return (size) => (site.name.startsWith('min') ? size >= limit : size <= limit);
}

/** Equal values have the same text. The order of fields does not count. */
export function identityOf(value: Value): string {
  return keyOf(withSortedFields(value));
}

function withSortedFields(value: Value): Value {
  if (isArray(value)) return value.map(withSortedFields);
  if (!isDoc(value)) return value;
  return new Map([...value.keys()].sort().map((name) => [name, withSortedFields(value.get(name)!)]));
}

/** @param place tells which part of the outer value it is. @returns nothing if the value fits */
export function breachOf(schema: Schema, value: Maybe, place: Breach): Breach[] {
  const details = value === undefined ? [] : schema.check(value);
  return details.length === 0 ? [] : [{ ...place, ...schema.notes, details }];
}
