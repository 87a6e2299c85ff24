/** The keywords about types, numbers and texts. */
import { decimalOf } from '../../values/arithmetic.ts';
import { aligned } from '../../values/decimal.ts';
import { compareNumbers, doubleOf, isNumeric } from '../../values/numbers.ts';
import { typeOf } from '../../values/types.ts';
import type { Value } from '../../values/value.ts';
import { isArray } from '../../values/value.ts';
import { fail } from '../fields.ts';
import { typesNamed } from '../filter/tests.ts';
import { regexOf } from '../regex.ts';
import type { Keyword, Keywords, Site } from './keyword.ts';
import { asNames, asSet, identityOf, limitOf, malformed, mistyped } from './keyword.ts';

const jsonTypes = ['object', 'array', 'number', 'boolean', 'string', 'null'];

function rule({ specifiedAs }: Site, reason: string, breaks: (value: Value) => boolean): ReturnType<Keyword> {
  return (value) => (breaks(value) ? { specifiedAs, reason, consideredValue: value } : null);
}

const type: Keyword = (operand, site) => {
  const isJson = site.name === 'type';
  if (isJson && site.siblings.has('bsonType')) malformed(site, "cannot be specified with 'bsonType'");
  const types = asNames(isArray(operand) ? operand : [operand], site).flatMap((name) => {
    if (name === 'integer') fail('FailedToParse', "$jsonSchema type 'integer' is not currently supported.");
    if (isJson && !jsonTypes.includes(name)) fail('BadValue', `Unknown type name alias: ${name}`);
    return typesNamed(isJson && name === 'boolean' ? 'bool' : name);
  });
  const check = rule(site, 'type did not match', (value) => !types.includes(typeOf(value)));
  return (value) => {
    const breach = check(value);
    return breach && { ...breach, consideredType: typeOf(value) };
  };
};

function bound(exclusive: string, outside: 1 | -1): Keyword {
  return (limit, site) => {
    if (!isNumeric(limit)) mistyped(site, 'a number');
    const isExclusive = site.siblings.get(exclusive) === true;
    const specifiedAs = isExclusive ? new Map(site.specifiedAs).set(exclusive, true) : site.specifiedAs;
    return rule(
      { ...site, specifiedAs },
      'comparison failed',
      (value) => isNumeric(value) && compareNumbers(value, limit) * outside >= (isExclusive ? 0 : 1),
    );
  };
}

function flagOf(limit: string): Keyword {
  return (operand, site) => {
    if (typeof operand !== 'boolean') mistyped(site, 'a boolean');
    if (!site.siblings.has(limit)) malformed(site, `needs '${limit}'`);
    return () => null;
  };
}

const length: Keyword = (operand, site) => {
  const fits = limitOf(operand, site);
  return rule(
    site,
    'specified string length was not satisfied',
    (value) => typeof value === 'string' && !fits(Array.from(value).length),
  );
};

export const ofScalars: Keywords = {
  pattern(operand, site) {
    const regex = regexOf(typeof operand === 'string' ? operand : mistyped(site, 'a string'), '');
    return rule(
      site,
      'regular expression did not match',
      (value) => typeof value === 'string' && !regex.test(value),
    );
  },
  maxLength: length,
  minLength: length,
  multipleOf(operand, site) {
    if (!isNumeric(operand)) mistyped(site, 'a number');
    const divisor = doubleOf(operand) > 0 ? decimalOf(operand) : undefined;
    if (divisor === undefined) malformed(site, 'must have a positive value');
    return rule(site, 'considered value is not a multiple of the specified value', (value) => {
      if (!isNumeric(value)) return false;
      const decimal = decimalOf(value);
      return decimal === undefined || aligned(decimal, divisor, (a, b) => a % b).digits !== 0n;
    });
  },
  maximum: bound('exclusiveMaximum', 1),
  minimum: bound('exclusiveMinimum', -1),
  exclusiveMaximum: flagOf('maximum'),
  exclusiveMinimum: flagOf('minimum'),
};

export const ofAnyValue: Keywords = {
  enum(operand, site) {
    const allowed = new Set(asSet(operand, site).map(identityOf));
    return rule(site, 'value was not found in enum', (value) => !allowed.has(identityOf(value)));
  },
  type,
  bsonType: type,
};
