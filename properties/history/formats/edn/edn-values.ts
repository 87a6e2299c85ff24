/**
 * Converts EDN values to plain data, and back. A keyword `:a` becomes the string `:a`, a symbol its name
 * after a quote (`'a`), a character a string, a set a sorted array, and a tagged value its content. An
 * integer beyond the range of a double becomes a string of its digits with an N, and such a decimal one with
 * an M. `edn-look-alikes.ts` keeps values of different kinds apart.
 */
import { parseEDNString } from 'edn-data';
import { instantOf } from './edn-instants.ts';
import { LookAlikes } from './edn-look-alikes.ts';
import { simpleValue } from './edn-simple-values.ts';
import { textOfLongDecimal } from '../exact-numbers.ts';
import { HistoryError, quoted, type TextPlace } from '../history-error.ts';
import { checkPlain } from '../plain-data.ts';
import { inSetOrder } from './set-order.ts';

/** A parsed form, as `edn-data` returns it. */
type Parsed =
  | string
  | number
  | bigint
  | boolean
  | null
  | readonly Parsed[]
  | { readonly map: readonly (readonly [Parsed, Parsed])[] }
  | { readonly set: readonly Parsed[] }
  | { readonly list: readonly Parsed[] }
  | { readonly key: string }
  | { readonly sym: string }
  | { readonly char: string }
  | { readonly tag: string; readonly val: Parsed };

/**
 * Reads the text of one form as plain data.
 * @param alikes those of the whole history
 * @throws HistoryError BAD_EDN, BAD_EVENT
 */
export function readEdnValue(
  { text, place }: { readonly text: string; readonly place: TextPlace },
  alikes = new LookAlikes(),
): unknown {
  const simple = simpleValue(text, alikes);
  return simple === undefined ? plain(parsed(text, place), { place, alikes }) : simple;
}

interface Reading {
  readonly place: TextPlace;
  readonly alikes: LookAlikes;
}

/** The parser's own handler would make a `Date`. */
const tagHandlers = {
  inst(val: unknown): Parsed {
    if (typeof val !== 'string') throw new Error('#inst value must be a string');
    return { tag: 'inst', val };
  },
};

function parsed(text: string, place: TextPlace): Parsed {
  try {
    return parseEDNString(text, { tagHandlers }) as Parsed;
  } catch (error) {
    throw new HistoryError(
      'BAD_EDN',
      place,
      `this event cannot be read: ${(error as Error).message}`,
      'correct it',
    );
  }
}

/** Check this first: an array has a `map` as well. */
function isVector(value: Parsed): value is readonly Parsed[] {
  return Array.isArray(value);
}

function plain(value: Parsed, reading: Reading): unknown {
  const { alikes } = reading;
  if (typeof value === 'bigint') return integer(value, alikes);
  if (typeof value === 'string') return alikes.string(value);
  if (value === null || typeof value !== 'object') return value;
  if (isVector(value)) return value.map((item) => plain(item, reading));
  if ('map' in value) return record(value.map, '', reading);
  if ('set' in value) return inSetOrder(value.set.map((item) => plain(item, reading)));
  if ('list' in value) return value.list.map((item) => plain(item, reading));
  if ('key' in value) return alikes.text(`:${value.key}`, 'keyword');
  if ('sym' in value) return symbolOrNumber(value.sym, alikes);
  if ('char' in value) return alikes.text(value.char, 'character');
  return tagged(`#${value.tag}`, value.val, reading);
}

function integer(value: bigint, alikes: LookAlikes): number | string {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : alikes.text(`${value}N`, 'number');
}

/** The parser takes a ratio for a symbol, and also a long decimal, to which `edn-forms.ts` adds `MM`. */
function symbolOrNumber(name: string, alikes: LookAlikes): number | string {
  const decimal = name.endsWith('MM') ? textOfLongDecimal(name.replace(/M+$/, 'M')) : null;
  if (decimal !== null) return alikes.text(decimal, 'number');
  const [, above, below] = /^([-+]?\d+)\/(0*[1-9]\d*)$/.exec(name) ?? [];
  if (above === undefined || below === undefined) return alikes.text(`'${name}`, 'symbol');
  const divisor = greatestDivisor(BigInt(above), BigInt(below));
  const numerator = BigInt(above) / divisor;
  const denominator = BigInt(below) / divisor;
  return denominator === 1n
    ? integer(numerator, alikes)
    : alikes.text(`'${numerator}/${denominator}`, 'number');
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

function tagged(tag: string, content: Parsed, reading: Reading): unknown {
  const { alikes } = reading;
  if (typeof content === 'string' && tag === '#inst') return alikes.text(instantOf(content), tag);
  // The digits of a UUID may be written in either case.
  if (typeof content === 'string' && tag === '#uuid') return alikes.text(content.toLowerCase(), tag);
  if (content !== null && typeof content === 'object' && !isVector(content) && 'map' in content)
    return record(content.map, tag, reading);
  return alikes.tagged(plain(content, reading), tag);
}

/**
 * A map as an object with sorted keys, so that equal maps are equal as JSON. `__proto__` is a key like any
 * other.
 */
function record(map: readonly (readonly [Parsed, Parsed])[], tag: string, reading: Reading): unknown {
  const entries = new Map<string, { readonly kind: string; readonly value: unknown }>();
  for (const [key, value] of map) {
    const { name, kind } = fieldOf(key, reading);
    if (entries.has(name)) {
      throw new HistoryError(
        'BAD_EVENT',
        reading.place,
        `the key ${quoted(name)} occurs twice in one map`,
        'keep one of them',
      );
    }
    entries.set(name, { kind, value: plain(value, reading) });
  }
  const sorted = [...entries].sort(([a], [b]) => (a < b ? -1 : 1));
  const fields = Object.fromEntries(sorted.map(([name, { value }]) => [name, value]));
  return reading.alikes.map(fields, `${tag}{${sorted.map(([, { kind }]) => kind).join(' ')}}`);
}

/** The name that a key of a map gets in an object, and the kind of key that it was. */
function fieldOf(key: Parsed, reading: Reading): { readonly name: string; readonly kind: string } {
  if (key !== null && typeof key === 'object' && 'key' in key) return { name: key.key, kind: 'keyword' };
  const simple = plain(key, reading);
  return typeof simple === 'string'
    ? { name: simple, kind: 'string' }
    : { name: JSON.stringify(simple), kind: 'value' };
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
