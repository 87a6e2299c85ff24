/**
 * The default order of Unicode's collation (UTS 10) for Latin text. Other scripts go by code point, without
 * case and accents. `Intl.Collator` would give each version of ICU its own results.
 */
import { MongoError, Unsupported } from '../errors.ts';
import { numberOf } from './numbers.ts';
import { show } from './text.ts';
import type { Doc } from './value.ts';
import { docOf, int } from './value.ts';

export interface Collator {
  /** Equal for equal rules. */
  readonly id: string;
  /** Texts compare as their keys do. */
  keyOf(text: string): string;
}

interface Rules {
  readonly locale: string;
  readonly strength: number;
  readonly caseLevel: boolean;
  readonly isUpperFirst: boolean;
  readonly numericOrdering: boolean;
}

/** The languages that do not change the default order. */
const locales = /^(en|en_US|de|fr|it|nl|pt|id|ms|ga|sw)$/;
const defaults = {
  caseLevel: false,
  caseFirst: 'off',
  strength: 3,
  numericOrdering: false,
  alternate: 'non-ignorable',
  maxVariable: 'punct',
  normalization: false,
  backwards: false,
  version: '57.1',
};

const signs = '\t\n\v\f\r _-,;:!?.\'"()[]{}@*/\\&#%`^+<=>|~$£¥€0123456789';
const accents = '\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0338\u0327\u0328\u0304\u0335';
/** Letters that Unicode does not decompose. */
const spellings: Readonly<Record<string, string>> = {
  ß: 's\u036fs',
  æ: 'a\u036fe',
  œ: 'o\u036fe',
  ø: 'o\u0338',
  ł: 'l\u0335',
  đ: 'd\u0335',
};

export function collatorOf(spec: Doc | undefined): Collator | null {
  if (!spec || spec.size === 0) return null;
  const rules = rulesOf(spec);
  if (rules.locale === 'simple') return null;
  return { id: JSON.stringify(rules), keyOf: (text) => keyOf(text, rules) };
}

/** With all its defaults, as collections and indexes keep it. Undefined for the locale "simple". */
export function completed(spec: Doc | undefined): Doc | undefined {
  if (!spec || !collatorOf(spec)) return undefined;
  const { locale, strength } = rulesOf(spec);
  return new Map([...docOf({ locale, ...defaults }), ...spec, ['strength', int(strength)]]);
}

function rulesOf(spec: Doc): Rules {
  const unknown = [...spec.keys()].find((name) => name !== 'locale' && !Object.hasOwn(defaults, name));
  if (unknown)
    throw new MongoError('IDLUnknownField', `BSON field 'collation.${unknown}' is an unknown field.`);
  const locale = spec.get('locale');
  if (locale != null && typeof locale !== 'string')
    throw new MongoError(
      'TypeMismatch',
      "BSON field 'collation.locale' is the wrong type, expected type 'string'",
    );
  if (locale == null)
    throw new MongoError(40_414, "BSON field 'collation.locale' is missing but a required field");
  if (locale !== 'simple' && !locales.test(locale))
    throw new Unsupported(`the collation of the locale ${show(locale)}`, 'Use "en" in simulated runs.');
  for (const name of ['alternate', 'backwards'] as const)
    if (spec.has(name) && spec.get(name) !== defaults[name])
      throw new Unsupported(`the option ${name} of a collation`);
  const strength = numberOf(spec.get('strength')) ?? defaults.strength;
  if (!(strength >= 1 && strength <= 5))
    throw new MongoError('BadValue', `Enumeration value '${strength}' for field 'strength' is not valid.`);
  if (strength > 3) throw new Unsupported(`a collation of strength ${strength}`);
  return {
    locale,
    strength,
    caseLevel: spec.get('caseLevel') === true,
    isUpperFirst: spec.get('caseFirst') === 'upper',
    numericOrdering: spec.get('numericOrdering') === true,
  };
}

/** The letters decide first, then the accents, then the case. */
function keyOf(text: string, rules: Rules): string {
  let [letters, marks, cases] = ['', '', ''];
  const units = rules.numericOrdering ? /\d+|[^]/gu : /[^]/gu;
  for (const unit of text.normalize('NFD').match(units) ?? []) {
    const lower = unit.toLowerCase();
    const isNumber = rules.numericOrdering && /^\d/.test(unit);
    for (const char of isNumber ? [unit] : (spellings[lower] ?? lower)) {
      if (char >= '\u0300' && char <= '\u036f') {
        marks += accents.includes(char) ? String.fromCharCode(2 + accents.indexOf(char)) : char;
      } else {
        letters += isNumber ? weightOfNumber(char) : weightOf(char);
        marks += '\x01';
        cases += (lower !== unit) === rules.isUpperFirst ? '\x01' : '\x02';
      }
    }
  }
  const hasCase = rules.strength === 3 || rules.caseLevel;
  return [letters, rules.strength > 1 ? marks : '', hasCase ? cases : ''].join('\0');
}

function weightOf(char: string): string {
  return signs.includes(char) ? String.fromCharCode(1 + signs.indexOf(char)) : char;
}

function weightOfNumber(digits: string): string {
  const significant = digits.replace(/^0+/, '');
  return weightOf('0') + String.fromCharCode(1 + significant.length) + significant;
}
