/** Exact decimal numbers, and their rounding to the 34 digits of a Decimal128 (IEEE 754). */
import { Decimal128 } from 'bson';

/** `digits` times ten to the power of `exponent`. */
export interface Decimal {
  readonly digits: bigint;
  readonly exponent: number;
}

export type Rounding = 'even' | 'zero' | 'floor' | 'ceil';

const precision = 34;
const [minExponent, maxExponent] = [-6176, 6144];

const abs = (value: bigint): bigint => (value < 0n ? -value : value);
const lengthOf = (digits: bigint): number => String(abs(digits)).length;
const scaled = (digits: bigint, places: number): bigint => digits * 10n ** BigInt(places);

/** @returns undefined for NaN, the infinities and what is no number */
export function parseDecimal(text: string): Decimal | undefined {
  const [, sign, whole = '', fraction = '', exponent = '0'] =
    /^([-+]?)(\d*)(?:\.(\d*))?(?:e([-+]?\d+))?$/i.exec(text) ?? [];
  if (whole + fraction === '') return undefined;
  return { digits: BigInt(sign + whole + fraction), exponent: Number(exponent) - fraction.length };
}

/** All digits of a finite double. */
export function exactDecimal(value: number): Decimal {
  let halvings = 0;
  for (; !Number.isInteger(value); halvings++) value *= 2;
  return { digits: BigInt(value) * 5n ** BigInt(halvings), exponent: -halvings };
}

export function withExponent({ digits, exponent }: Decimal, wanted: number, rounding: Rounding): Decimal {
  if (wanted <= exponent) return { digits: scaled(digits, exponent - wanted), exponent: wanted };
  const unit = scaled(1n, wanted - exponent);
  const [whole, rest] = [digits / unit, digits % unit];
  const twice = 2n * abs(rest);
  const growsBy = {
    even: twice > unit || (twice === unit && whole % 2n !== 0n),
    zero: false,
    floor: rest < 0n,
    ceil: rest > 0n,
  };
  return { digits: growsBy[rounding] ? whole + (digits < 0n ? -1n : 1n) : whole, exponent: wanted };
}

export function toDecimal128(value: Decimal): Decimal128 {
  const size = value.exponent + lengthOf(value.digits);
  if (size - 1 > maxExponent && value.digits !== 0n)
    return new Decimal128(value.digits < 0n ? '-Infinity' : 'Infinity');
  if (size < minExponent) return new Decimal128(`0E${minExponent}`);
  const { digits, exponent } = withExponent(
    value,
    Math.max(value.exponent, size - precision, minExponent),
    'even',
  );
  return new Decimal128(`${digits}E${exponent}`);
}

/** @param least the exponent at which it stops */
export function withoutZeros({ digits, exponent }: Decimal, least = Infinity): Decimal {
  if (digits === 0n) return { digits, exponent: Number.isFinite(least) ? least : 0 };
  for (; exponent < least && digits % 10n === 0n; exponent++) digits /= 10n;
  return { digits, exponent };
}

/** Applies an operation of integers to both numbers at their common exponent. */
export function aligned(a: Decimal, b: Decimal, operate: (a: bigint, b: bigint) => bigint): Decimal {
  const exponent = Math.min(a.exponent, b.exponent);
  const digits = operate(scaled(a.digits, a.exponent - exponent), scaled(b.digits, b.exponent - exponent));
  return { digits, exponent };
}

export function product(a: Decimal, b: Decimal): Decimal {
  return { digits: a.digits * b.digits, exponent: a.exponent + b.exponent };
}

export function quotient(a: Decimal, b: Decimal): Decimal {
  const places = precision + 2 + lengthOf(b.digits);
  const dividend = scaled(a.digits, places);
  const digits = dividend / b.digits;
  const exponent = a.exponent - b.exponent - places;
  if (dividend % b.digits === 0n) return withoutZeros({ digits, exponent }, exponent + places);
  // The last digit stands for the remainder, so that the rounding sees no tie.
  return { digits: digits * 10n + (digits < 0n ? -1n : 1n), exponent: exponent - 1 };
}
