/**
 * Converts EDN values to plain data, and back. A keyword `:a` becomes the string `:a`, a symbol its name
 * after a quote (`'a`), a character a string, a set a sorted array, and a tagged value its content. An
 * integer beyond the range of a double becomes a string of its digits with an N, so that different integers
 * stay different.
 */
import { parseEDNString } from 'edn-data';
import { simpleValue } from './edn-simple-values.ts';
import { HistoryError, quoted, type TextPlace } from './history-error.ts';
import { checkPlain } from './plain-data.ts';
import { inSetOrder } from './set-order.ts';

/** A parsed form, as `edn-data` returns it. */
type Parsed =
  | string
  | number
  | bigint
  | boolean
  | null
  | Date
  | readonly Parsed[]
  | { readonly map: readonly (readonly [Parsed, Parsed])[] }
  | { readonly set: readonly Parsed[] }
  | { readonly list: readonly Parsed[] }
  | { readonly key: string }
  | { readonly sym: string }
  | { readonly char: string }
  | { readonly tag: string; readonly val: Parsed };

/** Reads the text of one form as plain data. @throws HistoryError BAD_EDN, BAD_EVENT */
export function readEdnValue({ text, place }: { readonly text: string; readonly place: TextPlace }): unknown {
  const simple = simpleValue(text);
  return simple === undefined ? plain(parsed(text, place), place) : simple;
}

function parsed(text: string, place: TextPlace): Parsed {
  try {
    return parseEDNString(text) as Parsed;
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

function plain(value: Parsed, place: TextPlace): unknown {
  if (typeof value === 'bigint') {
    const number = Number(value);
    return Number.isSafeInteger(number) ? number : `${value}N`;
  }
  if (value === null || typeof value !== 'object') return value;
  if (isVector(value)) return value.map((item) => plain(item, place));
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? 'invalid date' : value.toISOString();
  if ('map' in value) return record(value.map, place);
  if ('set' in value) return inSetOrder(value.set.map((item) => plain(item, place)));
  if ('list' in value) return value.list.map((item) => plain(item, place));
  if ('key' in value) return `:${value.key}`;
  if ('sym' in value) return `'${value.sym}`;
  if ('char' in value) return value.char;
  const content = plain(value.val, place);
  // The digits of a UUID may be written in either case.
  return value.tag === 'uuid' && typeof content === 'string' ? content.toLowerCase() : content;
}

/**
 * A map as an object with sorted keys, so that equal maps are equal as JSON. `__proto__` is a key like any
 * other.
 */
function record(map: readonly (readonly [Parsed, Parsed])[], place: TextPlace): unknown {
  const entries = new Map<string, unknown>();
  for (const [key, value] of map) {
    const name = nameOf(key, place);
    if (entries.has(name)) {
      throw new HistoryError(
        'BAD_EVENT',
        place,
        `the key ${quoted(name)} occurs twice in one map`,
        'keep one of them',
      );
    }
    entries.set(name, plain(value, place));
  }
  return Object.fromEntries([...entries].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function nameOf(key: Parsed, place: TextPlace): string {
  if (key !== null && typeof key === 'object' && 'key' in key) return key.key;
  const simple = plain(key, place);
  return typeof simple === 'string' ? simple : JSON.stringify(simple);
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
