/** From one type to another. */
import { Binary, Decimal128, Int32, ObjectId, Timestamp } from 'bson';
import { MongoError, Unsupported } from '../../errors.ts';
import { decimalOf } from '../../values/arithmetic.ts';
import { parseDecimal, toDecimal128, withExponent } from '../../values/decimal.ts';
import type { Numeric } from '../../values/numbers.ts';
import { doubleOf, exactOf, isNumeric, numberOf } from '../../values/numbers.ts';
import { show } from '../../values/text.ts';
import { typeNamed, typeOf } from '../../values/types.ts';
import type { Value } from '../../values/value.ts';
import { int, isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { entryOf, fail, isTrue } from '../fields.ts';
import { parseDate } from './date-text.ts';
import { dateAt } from './numbers.ts';
import type { Operator, Operators } from './operator.ts';
import { listed, named, strict } from './operator.ts';

export function valueAsString(value: Value): string | undefined {
  if (value instanceof Date) return value.toISOString();
  if (typeof value !== 'object' || isNumeric(value) || value instanceof ObjectId) return String(value);
  if (value instanceof Binary && value.sub_type === 4) return value.toUUID().toHexString();
  throw new Unsupported(`the conversion of ${typeOf(value)} to string`);
}

/** The time that a date, an ObjectId or a timestamp tells. */
export function timeOf(value: Maybe): Date | undefined {
  if (value instanceof ObjectId) return value.getTimestamp();
  if (value instanceof Timestamp) return new Date(value.t * 1000);
  return value instanceof Date ? value : undefined;
}

function numericOf(value: Value): Numeric | undefined {
  if (typeof value === 'boolean') return int(Number(value));
  if (value instanceof Date) return BigInt(value.getTime());
  if (typeof value !== 'string') return isNumeric(value) ? value : undefined;
  if (/^(NaN|-?Infinity)$/.test(value)) return Number(value);
  const decimal = parseDecimal(value);
  return decimal && toDecimal128(decimal);
}

function wholeOf(value: Value, bits: number): bigint | undefined {
  if (typeof value === 'string' && !/^[-+]?\d+$/.test(value)) return undefined;
  const number = numericOf(value);
  const exact = number === undefined ? undefined : exactOf(number);
  const whole = exact && withExponent(exact, 0, 'zero').digits;
  return whole !== undefined && BigInt.asIntN(bits, whole) === whole ? whole : undefined;
}

/** Each gives undefined for a value that it cannot convert. */
const converters: Readonly<Record<string, (value: Value) => Maybe>> = {
  bool: isTrue,
  string: valueAsString,
  long: (value) => wholeOf(value, 64),
  int(value) {
    const whole = value instanceof Date ? undefined : wholeOf(value, 32);
    return whole === undefined ? undefined : int(Number(whole));
  },
  double: (value) => numberOf(numericOf(value)),
  decimal(value) {
    const number = numericOf(value);
    if (number === undefined) return undefined;
    const decimal = decimalOf(number);
    return decimal ? toDecimal128(decimal) : new Decimal128(String(number));
  },
  objectId(value) {
    if (typeof value === 'string' && /^[\da-f]{24}$/i.test(value)) return new ObjectId(value);
    return value instanceof ObjectId ? value : undefined;
  },
  date(value) {
    if (typeof value === 'string') return parseDate(value);
    return isNumeric(value) && !(value instanceof Int32) ? dateAt(doubleOf(value)) : timeOf(value);
  },
};

function converted(value: Value, type: string): Value {
  if (typeOf(value) === type) return value;
  const convert = entryOf(converters, type);
  if (!convert) throw new Unsupported(`the conversion to ${type}`);
  const what = isDoc(value) || isArray(value) ? typeOf(value) : show(value);
  return (
    convert(value) ??
    fail('ConversionFailure', `Failed to convert ${what} to ${type} in $convert with no onError value`)
  );
}

/** For `onError`. */
export function recovering(given: Record<string, Maybe>, convert: () => Maybe): Maybe {
  try {
    return convert();
  } catch (error) {
    const isCaught =
      'onError' in given && error instanceof MongoError && error.codeName === 'ConversionFailure';
    if (isCaught) return given['onError'];
    throw error;
  }
}

const to = (type: string): Operator => strict(1, ([value]) => converted(value!, type));

export const conversions: Operators = {
  $type: listed(1, ([value]) => typeOf(value)),
  $isNumber: listed(1, ([value]) => isNumeric(value)),
  $toBool: to('bool'),
  $toString: to('string'),
  $toInt: to('int'),
  $toLong: to('long'),
  $toDouble: to('double'),
  $toDecimal: to('decimal'),
  $toObjectId: to('objectId'),
  $toDate: to('date'),
  $convert: named('input to onError? onNull? format? byteOrder? base?', (given) => {
    const { input, to: target } = given;
    if (isDoc(target) || ['format', 'byteOrder', 'base'].some((name) => name in given))
      throw new Unsupported('$convert with a subtype, a format, a byte order or a base');
    if (input == null) return 'onNull' in given ? given['onNull'] : null;
    if (target == null) return null;
    const type =
      typeNamed(numberOf(target) ?? String(target)) ?? fail('BadValue', `Unknown type name: ${show(target)}`);
    return recovering(given, () => converted(input, type));
  }),
};
