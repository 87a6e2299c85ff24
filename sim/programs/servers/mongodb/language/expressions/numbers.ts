/** Arithmetic. Trigonometry is left out: its last digit differs between versions of Node. */
import { Decimal128 } from 'bson';
import { Unsupported } from '../../errors.ts';
import { add, divide, isIntegral, multiply, remainder, rounded, subtract } from '../../values/arithmetic.ts';
import type { Rounding } from '../../values/decimal.ts';
import { exp, ln, log10, pow } from '../../values/logarithms.ts';
import type { Numeric } from '../../values/numbers.ts';
import { doubleOf, isNumeric } from '../../values/numbers.ts';
import { typeOf } from '../../values/types.ts';
import type { Value } from '../../values/value.ts';
import { int } from '../../values/value.ts';
import { fail } from '../fields.ts';
import type { Arity, Operator, Operators, Site } from './operator.ts';
import { anyNumber, asInteger, strict } from './operator.ts';

function asNumber(value: Value, { name }: Site, code = 14): Numeric {
  return isNumeric(value) ? value : fail(code, `${name} only supports numeric types, not ${typeOf(value)}`);
}

function numeric(arity: Arity, code: number, run: (values: Numeric[], site: Site) => Value): Operator {
  return strict(arity, (values, site) =>
    run(
      values.map((value) => asNumber(value, site, code)),
      site,
    ),
  );
}

function rounding(mode: Rounding): Operator {
  return numeric([1, 2], 51_081, ([value, given = int(0)], site) => {
    const places = asInteger(given, site, 51_082);
    if (places < -20 || places > 100)
      fail(51_083, `cannot apply ${site.name} with precision value ${places} value must be in [-20, 100]`);
    return rounded(value!, places, mode);
  });
}

function asDouble(value: Numeric, { name }: Site): number {
  if (value instanceof Decimal128) throw new Unsupported(`${name} of a decimal`);
  return doubleOf(value);
}

function asPositive(value: Numeric, site: Site, code: number): number {
  const number = asDouble(value, site);
  return number <= 0
    ? fail(code, `${site.name}'s argument must be a positive number, but is ${number}`)
    : number;
}

export function dateAt(milliseconds: number): Date {
  const date = new Date(milliseconds);
  return Number.isNaN(date.getTime()) ? fail('Overflow', 'date overflow') : date;
}

function later(date: Date, by: number): Date {
  return dateAt(date.getTime() + Math.sign(by) * Math.round(Math.abs(by)));
}

function power(base: Numeric, exponent: number): Numeric {
  if (exponent === 0) return isIntegral(base) ? add(multiply(base, int(0)), int(1)) : 1;
  if (exponent === 1) return base;
  const half = power(multiply(base, base), Math.floor(exponent / 2));
  return exponent % 2 === 0 ? half : multiply(half, base);
}

export const numbers: Operators = {
  $add: strict(anyNumber, (values, site) => {
    const [date, another] = values.filter((value) => value instanceof Date);
    if (another) fail(16_612, 'only one date allowed in an $add expression');
    const total = values
      .filter((value) => value !== date)
      .map((value) => asNumber(value, site))
      .reduce(add, int(0));
    return date ? later(date, doubleOf(total)) : total;
  }),
  $subtract: strict(2, ([a, b], site) => {
    if (!(a instanceof Date)) return subtract(asNumber(a!, site), asNumber(b!, site));
    return b instanceof Date ? BigInt(a.getTime() - b.getTime()) : later(a, -doubleOf(asNumber(b!, site)));
  }),
  $multiply: numeric(anyNumber, 14, (values) => values.reduce(multiply, int(1))),
  $divide: numeric(2, 14, ([a, b]) =>
    doubleOf(b!) === 0 ? fail('BadValue', "can't $divide by zero") : divide(a!, b!),
  ),
  $mod: numeric(2, 16_611, ([a, b]) =>
    doubleOf(b!) === 0 ? fail(16_610, "can't $mod by zero") : remainder(a!, b!),
  ),
  $abs: numeric(1, 28_765, ([value]) => (doubleOf(value!) < 0 ? multiply(value!, int(-1)) : value!)),
  $ceil: numeric(1, 28_765, ([value]) => rounded(value!, 0, 'ceil')),
  $floor: numeric(1, 28_765, ([value]) => rounded(value!, 0, 'floor')),
  $round: rounding('even'),
  $trunc: rounding('zero'),
  $sqrt: numeric(1, 28_765, ([value], site) => {
    if (asDouble(value!, site) < 0) fail(28_714, "$sqrt's argument must be greater than or equal to 0");
    return Math.sqrt(doubleOf(value!));
  }),
  $exp: numeric(1, 28_765, ([value], site) => exp(asDouble(value!, site))),
  $ln: numeric(1, 28_765, ([value], site) => ln(asPositive(value!, site, 28_766))),
  $log10: numeric(1, 28_765, ([value], site) => log10(asPositive(value!, site, 28_761))),
  $log: numeric(2, 28_756, ([value, base], site) => {
    const [dividend, divisor] = [ln(asPositive(value!, site, 28_758)), ln(asPositive(base!, site, 28_759))];
    return divisor === 0
      ? fail(28_759, "$log's base must be a positive number not equal to 1")
      : dividend / divisor;
  }),
  $pow: numeric(2, 28_762, ([base, given], site) => {
    const [double, exponent] = [asDouble(base!, site), asDouble(given!, site)];
    if (double === 0 && exponent < 0) fail(28_764, '$pow cannot take a base of 0 and a negative exponent');
    if (!Number.isInteger(exponent)) return pow(double, exponent);
    if (exponent >= 0) return multiply(power(base!, exponent), power(given!, 0));
    return divide(int(1), power(base!, -exponent));
  }),
  $rand:
    (_, { context }) =>
    () =>
      context.random(),
};
