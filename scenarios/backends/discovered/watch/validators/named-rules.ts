/** Converts the rules of validator.js, which class-validator and express-validator both use, to a `Shape`. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import type { Shape } from '../observed.ts';
import {
  atLeast,
  atMost,
  between,
  containing,
  formatNamed,
  inStepsOf,
  matching,
  merged,
  oneOf,
  oneOfEnum,
} from './shapes.ts';

const fixed: { readonly [name: string]: Shape } = {
  isString: { type: 'string' },
  isBoolean: { type: 'boolean' },
  isNumber: { type: 'number' },
  isDecimal: { type: 'string', patterns: ['^[1-9]\\d\\.\\d\\d$'] },
  isArray: { type: 'array' },
  isObject: { type: 'object' },
  isPositive: { type: 'number', minimum: 1 },
  isNegative: { type: 'number', maximum: -1 },
  arrayNotEmpty: { type: 'array', minItems: 1 },
  isLatitude: { type: 'number', minimum: -90, maximum: 90 },
  isLongitude: { type: 'number', minimum: -180, maximum: 180 },
  isBooleanString: { enum: ['true', 'false'] },
  isHexadecimal: { type: 'string', patterns: ['^[0-9a-f]+$'] },
  isSlug: { type: 'string', patterns: ['^[a-z]{4}-[a-z]{4}$'] },
  isJSON: { type: 'string', example: '{}' },
  isJson: { type: 'string', example: '{}' },
  isIP: { type: 'string', example: '192.0.2.1' },
  isIp: { type: 'string', example: '192.0.2.1' },
  isISO31661Alpha2: { type: 'string', example: 'US' },
  isISO4217: { type: 'string', example: 'USD' },
  isISO4217CurrencyCode: { type: 'string', example: 'USD' },
  isTimeZone: { type: 'string', example: 'UTC' },
};

/** @param given the rule's arguments */
export function shapeOfRule(name: string, [first, second]: readonly unknown[]): Shape {
  const options = isObject(first) ? first : {};
  switch (name) {
    case 'isInt':
    case 'isFloat':
      return merged(
        { type: name === 'isInt' ? 'integer' : 'number' },
        between('number', options['min'], options['max']),
        atLeast('number', options['gt'], true),
        atMost('number', options['lt'], true),
      );
    case 'isLength':
      return between('string', options['min'] ?? first, options['max'] ?? second);
    case 'minLength':
      return atLeast('string', first);
    case 'maxLength':
      return atMost('string', first);
    case 'min':
      return { type: 'number', ...atLeast('number', first) };
    case 'max':
      return { type: 'number', ...atMost('number', first) };
    case 'isDivisibleBy':
      return { type: 'number', ...inStepsOf(first) };
    case 'arrayMinSize':
      return { type: 'array', ...atLeast('array', first) };
    case 'isIn':
    case 'isEnum':
      return oneOfEnum(options);
    case 'equals':
      return oneOf([first]);
    case 'matches':
      return matching(first);
    case 'contains':
      return containing(first);
    default:
      return Object.hasOwn(fixed, name) ? fixed[name]! : formatNamed(name);
  }
}
