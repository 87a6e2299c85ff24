/** The total order of BSON: first by the kind of value, then within the kind. */
import type { Binary, BSONRegExp, Code, ObjectId, Timestamp } from 'bson';
import type { Collator } from './collation.ts';
import { withoutZeros } from './decimal.ts';
import type { Numeric } from './numbers.ts';
import { compareNumbers, doubleOf, exactOf, isNumeric } from './numbers.ts';
import { show } from './text.ts';
import type { Type } from './types.ts';
import { typeOf } from './types.ts';
import type { Doc, Value } from './value.ts';
import { isArray, isDoc } from './value.ts';

export { type Collator, collatorOf } from './collation.ts';

type Within = (a: never, b: never, collator: Collator | null) => number;

const kinds: readonly (readonly [readonly Type[], Within])[] = [
  [['minKey'], () => 0],
  [['missing'], () => 0],
  [['null'], () => 0],
  [['int', 'long', 'double', 'decimal'], compareNumbers],
  [
    ['string'],
    (a: string, b: string, by) => (by ? compareTexts(by.keyOf(a), by.keyOf(b)) : compareTexts(a, b)),
  ],
  [['object'], compareDocs],
  [['array'], compareArrays],
  [
    ['binData'],
    (a: Binary, b: Binary) =>
      a.length() - b.length() || a.sub_type - b.sub_type || Buffer.compare(a.value(), b.value()),
  ],
  [['objectId'], (a: ObjectId, b: ObjectId) => Buffer.compare(a.id, b.id)],
  [['bool'], (a: boolean, b: boolean) => Number(a) - Number(b)],
  [['date'], (a: Date, b: Date) => a.getTime() - b.getTime()],
  [['timestamp'], (a: Timestamp, b: Timestamp) => a.t - b.t || a.i - b.i],
  [
    ['regex'],
    (a: BSONRegExp, b: BSONRegExp) =>
      compareTexts(a.pattern, b.pattern) || compareTexts(a.options, b.options),
  ],
  [['javascript'], (a: Code, b: Code) => compareTexts(a.code, b.code)],
  [
    ['javascriptWithScope'],
    (a: Code, b: Code) => compareTexts(a.code, b.code) || compare(a.scope as Doc, b.scope as Doc),
  ],
  [['maxKey'], () => 0],
];

const ranks = new Map(kinds.flatMap(([types], rank) => types.map((type) => [type, rank])));

/** Equal for values of one kind, such as all numbers. */
export function rankOf(value: Value | undefined): number {
  return ranks.get(typeOf(value))!;
}

/** @returns -1, 0 or 1. A missing value is less than null. */
export function compare(
  a: Value | undefined,
  b: Value | undefined,
  collator: Collator | null = null,
): number {
  if (a === b) return 0;
  const rank = rankOf(a);
  return Math.sign(rank - rankOf(b) || kinds[rank]![1](a as never, b as never, collator));
}

/** As their bytes in UTF-8 compare. */
export function compareTexts(a: string, b: string): number {
  const length = Math.min(a.length, b.length);
  for (let at = 0; at < length; at++)
    if (a.charCodeAt(at) !== b.charCodeAt(at)) return a.codePointAt(at)! - b.codePointAt(at)!;
  return a.length - b.length;
}

function compareArrays(a: readonly Value[], b: readonly Value[], collator: Collator | null): number {
  for (let at = 0; at < a.length && at < b.length; at++) {
    const order = compare(a[at], b[at], collator);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

function compareDocs(a: Doc, b: Doc, collator: Collator | null): number {
  const others = b.entries();
  for (const [name, value] of a) {
    const other = others.next().value;
    if (!other) break;
    const order =
      rankOf(value) - rankOf(other[1]) || compareTexts(name, other[0]) || compare(value, other[1], collator);
    if (order !== 0) return order;
  }
  return a.size - b.size;
}

/** A key for maps and sets. Two values have the same key if they compare as equal. */
export function keyOf(value: Value | undefined, collator: Collator | null = null): string {
  if (value === undefined) return '';
  if (typeof value === 'string') return JSON.stringify(collator ? collator.keyOf(value) : value);
  if (isNumeric(value)) return keyOfNumber(value);
  if (isArray(value)) return `[${value.map((element) => keyOf(element, collator)).join()}]`;
  if (!isDoc(value)) return show(value);
  return `{${[...value].map(([name, field]) => JSON.stringify(name) + keyOf(field, collator)).join()}}`;
}

function keyOfNumber(value: Numeric): string {
  const double = doubleOf(value);
  if (compareNumbers(value, double) === 0) return String(double);
  const { digits, exponent } = withoutZeros(exactOf(value)!);
  return `${digits}E${exponent}`;
}
