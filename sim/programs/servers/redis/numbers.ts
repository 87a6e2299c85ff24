/** Numbers as Redis reads and writes them: 64-bit integers, and floats in C's formats. */
import type { RedisError } from './errors.ts';
import { errors } from './errors.ts';

/** Numbers with this many digits are exact in JavaScript. */
const EXACT_DIGITS = 15;
const INT64_MAX = 2n ** 63n - 1n;
const INT64_MIN = -(2n ** 63n);
/** Redis keeps 17 decimals when it adds to a float. */
const DECIMALS = 17;
/** The precision of C's `long double`. */
const MANTISSA_BITS = 64;

export type Integer = number | bigint;

/** @returns undefined if the text is not a 64-bit integer in its shortest form */
export function readInteger(text: string): Integer | undefined {
  const negative = text.charCodeAt(0) === 45;
  const digits = negative ? text.length - 1 : text.length;
  if (digits === 0 || digits > 19) return undefined;
  const first = text.charCodeAt(negative ? 1 : 0);
  if (first === 48 && (digits > 1 || negative)) return undefined;
  for (let i = negative ? 1 : 0; i < text.length; i += 1) {
    const code = text.charCodeAt(i);
    if (code < 48 || code > 57) return undefined;
  }
  if (digits <= EXACT_DIGITS) return Number(text);
  const value = BigInt(text);
  return value > INT64_MAX || value < INT64_MIN ? undefined : plain(value);
}

/** A JavaScript number if that is exact. */
export function plain(value: bigint): Integer {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}

/** An integer for comparisons and counts. Beyond 2^53 it may be rounded. */
export function integer(text: string, otherwise: RedisError = errors.notInteger): number {
  const value = readInteger(text);
  if (value === undefined) throw otherwise;
  return Number(value);
}

/** The same for an integer with a lower limit. */
export function integerFrom(least: number, text: string, otherwise: RedisError): number {
  const value = integer(text, otherwise);
  if (value < least) throw otherwise;
  return value;
}

export function add(a: Integer, b: Integer): Integer {
  if (typeof a === 'number' && typeof b === 'number') {
    const sum = a + b;
    if (Number.isSafeInteger(sum)) return sum;
  }
  const sum = BigInt(a) + BigInt(b);
  if (sum > INT64_MAX || sum < INT64_MIN) throw errors.overflow;
  return plain(sum);
}

/** The exponent from which C's `double` and `long double` are 0. */
const DOUBLE_LEAST = -324;
const LONG_LEAST = -4950;

/** @param least exponent. Smaller numbers are refused, as in C */
export function float(text: string, otherwise: RedisError = errors.notFloat, least = DOUBLE_LEAST): number {
  if (/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text)) {
    const value = Number(text);
    const exponent = Number(/e(.*)$/i.exec(text)?.[1] ?? 0);
    const isTooSmall = value === 0 && exponent < least && /^[^e]*[1-9]/i.test(text);
    if (!Number.isFinite(value) || isTooSmall) throw otherwise;
    return value;
  }
  const infinite = /^([+-]?)inf(inity)?$/i.exec(text);
  if (infinite !== null) return infinite[1] === '-' ? -Infinity : Infinity;
  throw otherwise;
}

/** The same for numbers that Redis reads as C's `long double`. */
export function longFloat(text: string, otherwise?: RedisError): number {
  return float(text, otherwise, LONG_LEAST);
}

/** C's `%.17g`, or with another number of digits. */
export function general(value: number, digits = 17): string {
  if (Number.isInteger(value) && Math.abs(value) < 1e14) return Object.is(value, -0) ? '-0' : String(value);
  if (Number.isNaN(value)) return 'nan';
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  const [mantissa, exponent] = value.toExponential(digits - 1).split('e') as [string, string];
  const power = Number(exponent);
  if (power >= -4 && power < digits) return withoutZeros(value.toFixed(Math.max(0, digits - 1 - power)));
  const size = Math.abs(power);
  return `${withoutZeros(mantissa)}e${power < 0 ? '-' : '+'}${size < 10 ? '0' : ''}${size}`;
}

function withoutZeros(text: string): string {
  return text.includes('.') ? text.replace(/\.?0+$/, '') : text;
}

/** The sum of two floats as Redis writes it. Redis calculates with more digits than JavaScript. */
export function addFloats(a: string, b: string): string {
  const sum = longFloat(a) + longFloat(b);
  if (!Number.isFinite(sum)) throw errors.infinite;
  const total = extended(scaled(a) + scaled(b));
  const digits = (total < 0n ? -total : total).toString().padStart(DECIMALS + 1, '0');
  const text = withoutZeros(`${digits.slice(0, -DECIMALS)}.${digits.slice(-DECIMALS)}`);
  return total < 0n ? `-${text}` : text;
}

/** Rounds a number, given in units of its last decimal, to the precision of C's `long double`. */
function extended(value: bigint): bigint {
  if (value === 0n) return value;
  const size = value < 0n ? -value : value;
  const unit = 10n ** BigInt(DECIMALS);
  const bits = (size / unit).toString(2).length;
  const shift = BigInt(Math.max(0, MANTISSA_BITS - bits));
  const rounded =
    bits > MANTISSA_BITS
      ? roundedTo(unit << BigInt(bits - MANTISSA_BITS), size)
      : (roundedTo(unit, size << shift) + (1n << shift) / 2n) >> shift;
  return value < 0n ? -rounded : rounded;
}

/** Rounds to a multiple of a unit, and a half to an even one. */
function roundedTo(unit: bigint, value: bigint): bigint {
  const [whole, rest] = [value / unit, value % unit];
  const isUp = 2n * rest > unit || (2n * rest === unit && whole % 2n === 1n);
  return (isUp ? whole + 1n : whole) * unit;
}

function scaled(text: string): bigint {
  const [, sign, whole, fraction = '', power = '0'] = /^([+-]?)(\d*)\.?(\d*)(?:e([+-]?\d+))?$/i.exec(text)!;
  const places = DECIMALS - fraction.length + Number(power);
  const digits = BigInt(`${whole}${fraction}`);
  const value = places >= 0 ? digits * 10n ** BigInt(places) : digits / 10n ** BigInt(-places);
  return sign === '-' ? -value : value;
}
