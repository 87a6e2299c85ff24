/** The operators of filters that test one value. */
import { Binary, BSONRegExp } from 'bson';
import { exactOf, integerOf, isNumeric, numberOf } from '../../values/numbers.ts';
import type { Collator } from '../../values/order.ts';
import { compare, keyOf, rankOf } from '../../values/order.ts';
import { show } from '../../values/text.ts';
import { typeNamed, typeOf } from '../../values/types.ts';
import type { Value } from '../../values/value.ts';
import { isArray } from '../../values/value.ts';
import { withExponent } from '../../values/decimal.ts';
import type { Maybe } from '../fields.ts';
import { fail, isOperator } from '../fields.ts';
import { regexOf } from '../regex.ts';

type ValueTest = (value: Maybe) => boolean;
type Maker = (operand: Value, collator: Collator | null) => ValueTest;

export const equalTo: Maker = (operand, collator) => (value) =>
  compare(value ?? null, operand, collator) === 0;

export function matching(pattern: string, options: string): ValueTest {
  const regex = regexOf(pattern, options);
  return (value) =>
    typeof value === 'string'
      ? regex.test(value)
      : value instanceof BSONRegExp && value.pattern === pattern && value.options === options;
}

/** Without an operator, a pattern matches texts, and any other value matches its equals. */
export const like: Maker = (operand, collator) =>
  operand instanceof BSONRegExp ? matching(operand.pattern, operand.options) : equalTo(operand, collator);

export function among(name: string, operand: Value, collator: Collator | null): ValueTest {
  if (!isArray(operand)) fail('BadValue', `${name} needs an array`);
  if (operand.some(isOperator)) fail('BadValue', `cannot nest $ under ${name}`);
  const keys = new Set(operand.map((value) => keyOf(value, collator)));
  const patterns = operand.filter((value) => value instanceof BSONRegExp).map((value) => like(value, null));
  return (value) => keys.has(keyOf(value ?? null, collator)) || patterns.some((test) => test(value));
}

const isNotANumber = (value: Maybe): boolean => Number.isNaN(numberOf(value));

/** Only values of the same kind lie in a range. */
function range(accepts: (order: number) => boolean): Maker {
  return (operand, collator) => {
    if (operand instanceof BSONRegExp) fail('BadValue', "Can't have RegEx as arg to non-equality predicate");
    const isLimit = ['minKey', 'maxKey'].includes(typeOf(operand));
    return (value = null) =>
      (isLimit || (rankOf(value) === rankOf(operand) && isNotANumber(value) === isNotANumber(operand))) &&
      accepts(compare(value, operand, collator));
  };
}

export function typesNamed(operand: Value): readonly string[] {
  if (operand === 'number') return ['int', 'long', 'double', 'decimal'];
  const name = typeof operand === 'string' ? operand : numberOf(operand);
  if (name === undefined) fail('TypeMismatch', 'type must be represented as a number or a string');
  const type = typeNamed(name);
  if (type !== undefined && type !== 'missing') return [type];
  const what = typeof name === 'string' ? 'Unknown type name alias' : 'Invalid numerical type code';
  return fail('BadValue', `${what}: ${name}`);
}

function truncated(value: Maybe): bigint | undefined {
  const exact = isNumeric(value) ? exactOf(value) : undefined;
  return exact && withExponent(exact, 0, 'zero').digits;
}

function bitsOf(value: Maybe): bigint | undefined {
  if (value instanceof Binary)
    return value.value().reduceRight((bits, byte) => (bits << 8n) | BigInt(byte), 0n);
  return integerOf(value) === undefined ? undefined : truncated(value);
}

function bits(accepts: (masked: bigint, mask: bigint) => boolean): Maker {
  const bitAt = (position: Value): bigint => {
    const index = integerOf(position) ?? -1;
    return index >= 0 && index < 0x800_0000 ? 1n << BigInt(index) : -1n;
  };
  return (operand) => {
    const mask = isArray(operand) ? operand.map(bitAt).reduce((a, b) => a | b, 0n) : bitsOf(operand);
    if (mask === undefined || mask < 0n)
      fail('BadValue', `a bit test takes an Array, a number, or a BinData but received: ${show(operand)}`);
    return (value) => {
      const found = bitsOf(value);
      return found !== undefined && accepts(found & mask, mask);
    };
  };
}

export const tests: Readonly<Record<string, Maker>> = {
  $eq: equalTo,
  $gt: range((order) => order > 0),
  $gte: range((order) => order >= 0),
  $lt: range((order) => order < 0),
  $lte: range((order) => order <= 0),
  $in: (operand, collator) => among('$in', operand, collator),
  $type(operand) {
    const types = (isArray(operand) ? operand : [operand]).flatMap(typesNamed);
    if (types.length === 0) fail('FailedToParse', '$type must match at least one type');
    return (value) => types.includes(typeOf(value));
  },
  $mod(operand) {
    const [divisor, rest, ...more] = isArray(operand) ? operand.map(truncated) : [];
    if (divisor === undefined || rest === undefined || more.length > 0)
      fail('BadValue', 'malformed mod, needs to be an array of two numbers');
    if (divisor === 0n) fail('BadValue', 'divisor cannot be 0');
    return (value) => {
      const whole = truncated(value);
      return whole !== undefined && whole % divisor === rest;
    };
  },
  $bitsAllSet: bits((masked, mask) => masked === mask),
  $bitsAllClear: bits((masked) => masked === 0n),
  $bitsAnySet: bits((masked) => masked !== 0n),
  $bitsAnyClear: bits((masked, mask) => masked !== mask),
};
