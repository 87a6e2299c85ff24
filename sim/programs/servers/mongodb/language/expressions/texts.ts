/** The operators on strings. */
import { Binary, BSONRegExp } from 'bson';
import { isNumeric, numberOf } from '../../values/numbers.ts';
import { compare } from '../../values/order.ts';
import { typeOf } from '../../values/types.ts';
import type { Doc, Value } from '../../values/value.ts';
import { docOf, int } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail } from '../fields.ts';
import { regexOf } from '../regex.ts';
import { valueAsString } from './conversions.ts';
import type { Operator, Operators } from './operator.ts';
import { anyNumber, asInteger, asText, listed, mistyped, named, strict } from './operator.ts';

const whitespace =
  '\0\t\n\v\f\r \u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a';

function coerced(value: Maybe): string {
  if (value == null) return '';
  if (typeof value === 'string' || isNumeric(value) || value instanceof Date) return valueAsString(value)!;
  return fail(16_007, `can't convert from BSON type ${typeOf(value)} to String`);
}

/** The real server changes only the letters of ASCII. */
const upper = (value: Maybe): string => coerced(value).replace(/[a-z]+/g, (text) => text.toUpperCase());
const lower = (value: Maybe): string => coerced(value).replace(/[A-Z]+/g, (text) => text.toLowerCase());
const codePoints = (text: string): number => [...text].length;

function trimming(sides: { start: boolean; end: boolean }): Operator {
  return named('input chars?', (given, site) => {
    if (Object.values(given).some((value) => value == null)) return null;
    const chars = [...asText(given['input'], site, 50_699)];
    const unwanted = new Set(asText(given['chars'] ?? whitespace, site, 50_700));
    const isKept = (char: string): boolean => !unwanted.has(char);
    if (!chars.some(isKept)) return '';
    const start = sides.start ? chars.findIndex(isKept) : 0;
    return chars.slice(start, sides.end ? chars.findLastIndex(isKept) + 1 : undefined).join('');
  });
}

function replacing(method: 'replace' | 'replaceAll'): Operator {
  return named('input find replacement', ({ input, find, replacement }, site) => {
    if (input == null || find == null || replacement == null) return null;
    const text = asText(replacement, site, 10_503_902);
    const wanted =
      find instanceof BSONRegExp ? patternOf(find, method === 'replaceAll') : asText(find, site, 10_503_901);
    return asText(input, site, 10_503_904)[method](wanted, () => text);
  });
}

function patternOf({ pattern, options }: Pick<BSONRegExp, 'pattern' | 'options'>, isGlobal: boolean): RegExp {
  const regex = regexOf(pattern, options);
  return isGlobal ? new RegExp(regex, `${regex.flags}g`) : regex;
}

function searching(result: (matches: Doc[]) => Value): Operator {
  return named('input regex options?', ({ input, regex, options }, site) => {
    if (input == null || regex == null) return result([]);
    const text = asText(input, site, 51_104);
    const own = regex instanceof BSONRegExp ? regex : { pattern: asText(regex, site, 51_105), options: '' };
    if (own.options && options != null)
      fail(51_107, `${site.name}: found regex option(s) specified in both 'regex' and 'option' fields`);
    const pattern = patternOf(
      { pattern: own.pattern, options: asText(options ?? own.options, site, 51_106) },
      true,
    );
    return result(
      [...text.matchAll(pattern)].map((found) =>
        docOf({
          match: found[0],
          idx: int(codePoints(text.slice(0, found.index))),
          captures: found.slice(1).map((capture) => capture ?? null),
        }),
      ),
    );
  });
}

/** @param unitsOf splits a text into what the indexes count */
function indexing(unitsOf: (text: string) => ArrayLike<unknown>): Operator {
  return listed([2, 4], ([text, part, ...range], site) => {
    if (text == null) return null;
    const units = Array.from(unitsOf(asText(text, site, 40_093)));
    const wanted = Array.from(unitsOf(asText(part, site, 40_094)));
    const [start = 0, end = Infinity] = range.map((index) => asInteger(index, site, 40_096));
    if (start < 0 || end < 0) fail(40_097, `${site.name} requires nonnegative indexes`);
    for (let at = start; at + wanted.length <= Math.min(end, units.length); at++)
      if (wanted.every((unit, offset) => unit === units[at + offset])) return int(at);
    return int(-1);
  });
}

const substringOfBytes = listed(3, ([text, from, length], site) => {
  const bytes = Buffer.from(coerced(text));
  const start = Math.trunc(numberOf(from) ?? mistyped(from, 'a number', site, 16_034));
  const count = Math.trunc(numberOf(length) ?? mistyped(length, 'a number', site, 16_035));
  if (start < 0) fail(50_752, `${site.name}: starting index must be non-negative (got: ${start})`);
  const end = count < 0 ? bytes.length : start + count;
  for (const [at, code] of [
    [start, 28_656],
    [end, 28_657],
  ] as const)
    if ((bytes[at] ?? 0) >> 6 === 0b10)
      fail(code, `${site.name}: Invalid range, an index is in the middle of a UTF-8 character.`);
  return bytes.subarray(start, end).toString();
});

export const texts: Operators = {
  $concat: strict(anyNumber, (values, site) => values.map((value) => asText(value, site, 16_702)).join('')),
  $toUpper: listed(1, ([value]) => upper(value)),
  $toLower: listed(1, ([value]) => lower(value)),
  $strcasecmp: listed(2, ([a, b]) => int(compare(upper(a), upper(b)))),
  $strLenCP: listed(1, ([text], site) => int(codePoints(asText(text, site, 34_471)))),
  $strLenBytes: listed(1, ([text], site) => int(Buffer.byteLength(asText(text, site, 34_473)))),
  $binarySize: strict(1, ([value], site) =>
    int(value instanceof Binary ? value.length() : Buffer.byteLength(asText(value, site, 51_276))),
  ),
  $substr: substringOfBytes,
  $substrBytes: substringOfBytes,
  $substrCP: listed(3, ([text, from, length], site) => {
    const [start, count] = [asInteger(from, site, 34_450), asInteger(length, site, 34_452)];
    if (start < 0 || count < 0) fail(start < 0 ? 34_455 : 34_454, '$substrCP requires nonnegative integers');
    return [...coerced(text)].slice(start, start + count).join('');
  }),
  $indexOfCP: indexing((text) => [...text]),
  $indexOfBytes: indexing((text) => Buffer.from(text)),
  $split: strict(2, ([text, by], site) => {
    if (by === '') fail(40_087, '$split requires a non-empty separator');
    const separator = by instanceof BSONRegExp ? patternOf(by, false) : asText(by, site, 40_086);
    return asText(text, site, 40_085)
      .split(separator)
      .map((part) => part ?? '');
  }),
  $trim: trimming({ start: true, end: true }),
  $ltrim: trimming({ start: true, end: false }),
  $rtrim: trimming({ start: false, end: true }),
  $replaceOne: replacing('replace'),
  $replaceAll: replacing('replaceAll'),
  $regexMatch: searching((matches) => matches.length > 0),
  $regexFind: searching((matches) => matches[0] ?? null),
  $regexFindAll: searching((matches) => matches),
};
