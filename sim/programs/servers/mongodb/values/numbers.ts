/** The four types of numbers, which compare by their exact values. */
import { Decimal128, Int32 } from 'bson';
import type { Decimal } from './decimal.ts';
import { aligned, exactDecimal, parseDecimal } from './decimal.ts';
import type { Value } from './value.ts';

export type Numeric = number | bigint | Int32 | Decimal128;

export function isNumeric(value: Value | undefined): value is Numeric {
  return (
    value instanceof Int32 ||
    typeof value === 'number' ||
    typeof value === 'bigint' ||
    value instanceof Decimal128
  );
}

export function doubleOf(value: Numeric): number {
  if (value instanceof Int32) return value.value;
  return Number(value instanceof Decimal128 ? value.toString() : value);
}

export function numberOf(value: Value | undefined): number | undefined {
  return isNumeric(value) ? doubleOf(value) : undefined;
}

/** @returns undefined unless it is a whole number, of any type */
export function integerOf(value: Value | undefined): number | undefined {
  const number = numberOf(value);
  return Number.isInteger(number) ? number : undefined;
}

/** @returns undefined for NaN and the infinities */
export function exactOf(value: Numeric): Decimal | undefined {
  if (typeof value !== 'number') return parseDecimal(value.toString());
  return Number.isFinite(value) ? exactDecimal(value) : undefined;
}

/** NaN equals itself, and is less than all other numbers. */
export function compareNumbers(a: Numeric, b: Numeric): number {
  const [x, y] = [doubleOf(a), doubleOf(b)];
  if (x < y) return -1;
  if (x > y) return 1;
  if (Number.isNaN(x)) return Number.isNaN(y) ? 0 : -1;
  if (Number.isNaN(y)) return 1;
  if (Number.isSafeInteger(x) && !(a instanceof Decimal128) && !(b instanceof Decimal128)) return 0;
  if (a === b) return 0;
  const [p, q] = [exactOf(a), exactOf(b)];
  // A huge decimal is infinite as a double, but only a true infinity has no exact value.
  if (!p) return q ? Math.sign(x) : 0;
  if (!q) return -Math.sign(x);
  return Math.sign(Number(aligned(p, q, (m, n) => m - n).digits));
}
