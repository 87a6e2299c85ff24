/** A result has the wider type of its operands, or the next type that holds it. */
import { Decimal128, Int32 } from 'bson';
import type { Decimal, Rounding } from './decimal.ts';
import { aligned, parseDecimal, product, quotient, toDecimal128, withExponent } from './decimal.ts';
import type { Numeric } from './numbers.ts';
import { doubleOf, exactOf } from './numbers.ts';
import { int } from './value.ts';

interface Operation {
  /** Absent if integers give a double. */
  readonly integers?: (a: bigint, b: bigint) => bigint;
  readonly doubles: (a: number, b: number) => number;
  readonly decimals: (a: Decimal, b: Decimal) => Decimal;
}

export function isIntegral(value: unknown): value is Int32 | bigint {
  return value instanceof Int32 || typeof value === 'bigint';
}

export function bigintOf(value: Int32 | bigint): bigint {
  return BigInt(value.valueOf());
}

/** The narrowest type that holds the value. */
export function narrowed(value: bigint, mayBeInt: boolean): Numeric {
  if (mayBeInt && BigInt.asIntN(32, value) === value) return int(Number(value));
  return BigInt.asIntN(64, value) === value ? value : Number(value);
}

/** A double gives its first 15 digits. */
export function decimalOf(value: Numeric): Decimal | undefined {
  return typeof value === 'number' && value !== 0 ? parseDecimal(value.toPrecision(15)) : exactOf(value);
}

function operator({ integers, doubles, decimals }: Operation): (a: Numeric, b: Numeric) => Numeric {
  return (a, b) => {
    if (integers && isIntegral(a) && isIntegral(b))
      return narrowed(integers(bigintOf(a), bigintOf(b)), a instanceof Int32 && b instanceof Int32);
    const double = doubles(doubleOf(a), doubleOf(b));
    if (!(a instanceof Decimal128 || b instanceof Decimal128)) return double;
    const [x, y] = [decimalOf(a), decimalOf(b)];
    return x && y ? toDecimal128(decimals(x, y)) : new Decimal128(String(double));
  };
}

function alignedOperator(integers: (a: bigint, b: bigint) => bigint, doubles: Operation['doubles']) {
  return operator({ integers, doubles, decimals: (a, b) => aligned(a, b, integers) });
}

export const add = alignedOperator(
  (a, b) => a + b,
  (a, b) => a + b,
);
export const subtract = alignedOperator(
  (a, b) => a - b,
  (a, b) => a - b,
);
/** The divisor must not be 0. */
export const remainder = alignedOperator(
  (a, b) => a % b,
  (a, b) => a % b,
);
export const multiply = operator({ integers: (a, b) => a * b, doubles: (a, b) => a * b, decimals: product });
/** The divisor must not be 0. */
export const divide = operator({ doubles: (a, b) => a / b, decimals: quotient });

/** Keeps what each addition of doubles rounds away (Neumaier), so 0.1, 0.2 and 0.3 give 0.6. */
export function sum(values: readonly Numeric[]): Numeric {
  if (values.every(isIntegral)) {
    const total = values.reduce<bigint>((sofar, value) => sofar + bigintOf(value), 0n);
    return narrowed(
      total,
      values.every((value) => value instanceof Int32),
    );
  }
  const decimals = values.filter((value) => value instanceof Decimal128);
  if (decimals.length > 0) {
    const others = sum(values.filter((value) => !(value instanceof Decimal128)));
    // Unlike `add`, it takes all digits of a double.
    const exact = exactOf(others);
    return decimals.reduce<Numeric>(add, exact ? toDecimal128(exact) : others);
  }
  let [total, lost] = [0, 0];
  for (const value of values.map(doubleOf)) {
    const next = total + value;
    lost += Math.abs(total) >= Math.abs(value) ? total - next + value : value - next + total;
    total = next;
  }
  return Number.isFinite(total) ? total + lost : total;
}

/** @param places behind the point; may be negative */
export function rounded(value: Numeric, places: number, rounding: Rounding): Numeric {
  const exact = exactOf(value);
  if (!exact) return value;
  const result = withExponent(exact, -places, rounding);
  if (value instanceof Decimal128) return toDecimal128(result);
  if (isIntegral(value)) return narrowed(withExponent(result, 0, 'zero').digits, value instanceof Int32);
  return Number(`${value < 0 && result.digits === 0n ? '-' : ''}${result.digits}e${result.exponent}`);
}
