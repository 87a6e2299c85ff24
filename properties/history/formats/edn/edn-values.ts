/**
 * Converts EDN values to plain data, and back. A keyword `:a` becomes the string `:a`, a symbol its name
 * after a quote (`'a`), a character a string, a set a sorted array, and a tagged value its content. An
 * integer beyond the range of a double becomes a string of its digits with an N, and such a decimal one with
 * an M. `edn-look-alikes.ts` keeps values of different kinds apart.
 */
import { instantOf } from './edn-instants.ts';
import type { LookAlikes } from './edn-look-alikes.ts';
import { textOfLongDecimal } from '../exact-numbers.ts';
import { checkPlain } from '../plain-data.ts';

type Alikes = LookAlikes | null;

const constants = new Map<string, unknown>([
  ['nil', null],
  ['true', true],
  ['false', false],
]);
const characters = new Map([
  ['space', ' '],
  ['newline', '\n'],
  ['return', '\r'],
  ['tab', '\t'],
]);
const integerPattern = /^([-+]?(?:0|[1-9]\d*))N?$/;
const decimalPattern = /^[-+]?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?M?$/;

const marked = (text: string, kind: string, alikes: Alikes): string => alikes?.text(text, kind) ?? text;

/** A token that is no keyword and no tag. */
export function atomOf(token: string, alikes: Alikes): unknown {
  if (constants.has(token)) return constants.get(token);
  if (token.startsWith('\\')) {
    const name = token.slice(1);
    const byCode = /^u[\da-fA-F]{4}$/.test(name) && String.fromCharCode(parseInt(name.slice(1), 16));
    return marked(byCode || (characters.get(name) ?? name), 'character', alikes);
  }
  const digits = integerPattern.exec(token)?.[1];
  if (digits !== undefined) return token === '-0' ? -0 : integer(BigInt(digits), alikes);
  const long = textOfLongDecimal(token);
  if (long !== null) return marked(long, 'number', alikes);
  if (decimalPattern.test(token)) return Number.parseFloat(token);
  const [, above, below] = /^([-+]?\d+)\/(0*[1-9]\d*)$/.exec(token) ?? [];
  if (above === undefined || below === undefined) return marked(`'${token}`, 'symbol', alikes);
  const divisor = greatestDivisor(BigInt(above), BigInt(below));
  const numerator = BigInt(above) / divisor;
  const denominator = BigInt(below) / divisor;
  return denominator === 1n
    ? integer(numerator, alikes)
    : marked(`'${numerator}/${denominator}`, 'number', alikes);
}

function integer(value: bigint, alikes: Alikes): number | string {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : marked(`${value}N`, 'number', alikes);
}

function greatestDivisor(a: bigint, b: bigint): bigint {
  let divisor = b;
  for (let rest = (a < 0n ? -a : a) % b; rest !== 0n;) {
    const next = divisor % rest;
    divisor = rest;
    rest = next;
  }
  return divisor;
}

/** The digits of a UUID may be written in either case. */
export function taggedText(tag: '#inst' | '#uuid', text: string, alikes: Alikes): string {
  return marked(tag === '#inst' ? instantOf(text) : text.toLowerCase(), tag, alikes);
}

/** @param content no map */
export function taggedValue(tag: string, content: unknown, alikes: Alikes): unknown {
  return alikes === null ? content : alikes.tagged(content, tag);
}

/** An entry of a map, with the kind of key that it had. */
export interface Field {
  readonly kind: 'keyword' | 'string' | 'value';
  readonly value: unknown;
}

/**
 * A map as an object with sorted keys, so that equal maps are equal as JSON. `__proto__` is a key like any
 * other.
 */
export function recordOf(entries: ReadonlyMap<string, Field>, tag: string, alikes: Alikes): unknown {
  const sorted = [...entries].sort(([a], [b]) => (a < b ? -1 : 1));
  const fields = Object.fromEntries(sorted.map(([name, { value }]) => [name, value]));
  return alikes?.map(fields, `${tag}{${sorted.map(([, { kind }]) => kind).join(' ')}}`) ?? fields;
}

/** Names that can be written as keywords. */
const keyword = /^[A-Za-z*!?<>=_][\w*!?<>=-]*$/;

/**
 * Writes plain data as EDN. Objects become maps, with keywords as keys where possible.
 * @throws HistoryError NOT_WRITABLE, see `checkPlain`
 */
export function ednOf(value: unknown): string {
  checkPlain(value);
  return format(value);
}

function format(value: unknown): string {
  if (value === null) return 'nil';
  if (typeof value !== 'object') return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(format).join(' ')}]`;
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
  const keyOf = (name: string): string => (keyword.test(name) ? `:${name}` : JSON.stringify(name));
  return `{${entries.map(([key, inner]) => `${keyOf(key)} ${format(inner)}`).join(', ')}}`;
}
