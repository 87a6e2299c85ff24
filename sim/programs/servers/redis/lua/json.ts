/** `cjson`. Strings are bytes. JSON text is UTF-8. */
import { general } from '../numbers.ts';
import { problemOf } from './json-problem.ts';
import { fail } from './operations.ts';
import { number, text } from './string-library.ts';
import type { LuaFunction, Value } from './values.ts';
import { Many, Table, typeOf } from './values.ts';

/** The value for JSON's null. It is not nil, because a table can contain it. */
const jsonNull = null;
const INT_MAX = 2 ** 31 - 1;

/** Scripts can change these. */
class Settings {
  /** A list in which most places are empty is an error, or becomes an object. */
  sparseConvert = false;
  sparseRatio = 2;
  sparseSafe = 10;
  encodeDepth = 1000;
  decodeDepth = 1000;
  precision = 14;
  keepsBuffer = true;
  encodesInvalid: boolean | 'null' = false;
  decodesInvalid = false;
}

function encode(value: Value, settings: Settings, depth: number): string {
  if (value === jsonNull || value === undefined) return 'null';
  if (typeof value === 'boolean') return String(value);
  if (typeof value === 'number') {
    if (Number.isFinite(value)) return general(value, settings.precision);
    if (settings.encodesInvalid === false) return fail('Cannot serialise number: must not be NaN or Inf');
    return settings.encodesInvalid === 'null' ? 'null' : general(value);
  }
  if (typeof value === 'string') return quoted(value);
  if (!(value instanceof Table)) return fail(`Cannot serialise ${typeOf(value)}: type not supported`);
  if (depth >= settings.encodeDepth) return fail(`Cannot serialise, excessive nesting (${depth + 1})`);
  const encoded = (item: Value): string => encode(item, settings, depth + 1);
  const length = lengthOfList(value, settings);
  if (length > 0) return `[${Array.from({ length }, (_, i) => encoded(value.get(i + 1))).join(',')}]`;
  const pairs = [...value.entries()].map(([key, item]) => {
    if (typeof key !== 'string' && typeof key !== 'number')
      return fail('Cannot serialise table: table key must be a number or string');
    return `${quoted(typeof key === 'number' ? general(key, settings.precision) : key)}:${encoded(item)}`;
  });
  return `{${pairs.join(',')}}`;
}

/** @returns the greatest index; 0: the table is no list */
function lengthOfList(table: Table, { sparseConvert, sparseRatio, sparseSafe }: Settings): number {
  let [max, items] = [0, 0];
  for (const [key] of table.entries()) {
    if (typeof key !== 'number' || !Number.isInteger(key) || key < 1) return 0;
    max = Math.max(max, key);
    items += 1;
  }
  if (sparseRatio === 0 || max <= items * sparseRatio || max <= sparseSafe) return max;
  return sparseConvert ? 0 : fail('Cannot serialise table: excessively sparse array');
}

function quoted(value: string): string {
  // Like cjson, JavaScript does not change bytes above 127. But it escapes neither `/` nor DEL.
  return JSON.stringify(value).replace(/\//g, '\\/').replace(/\x7f/g, '\\u007f');
}

function decode(value: Value, settings: Settings): Value {
  const source = text(value, 1, 'decode');
  // Non-ASCII text consists of characters in JavaScript, but of bytes in Lua.
  const isAscii = !/[\x80-\xff]|\\u/.test(source);
  let document: unknown;
  try {
    document = JSON.parse(isAscii ? source : Buffer.from(source, 'latin1').toString('utf8'));
  } catch (error) {
    if (error instanceof SyntaxError) return fail(problemOf(source));
    throw error;
  }
  const bytesOf = (one: string): string => (isAscii ? one : Buffer.from(one, 'utf8').toString('latin1'));
  return fromJson(document, bytesOf, settings.decodeDepth);
}

function fromJson(value: unknown, bytesOf: (text: string) => string, depth: number): Value {
  if (value === null) return jsonNull;
  if (typeof value === 'string') return bytesOf(value);
  if (typeof value !== 'object') return value;
  if (depth === 0) return fail('Found too many nested data structures');
  if (Array.isArray(value)) return Table.of(value.map((item) => fromJson(item, bytesOf, depth - 1)));
  const table = new Table();
  for (const [key, item] of Object.entries(value))
    table.set(bytesOf(key), fromJson(item, bytesOf, depth - 1));
  return table;
}

export function jsonLibrary(): { readonly [name: string]: Value } {
  const settings = new Settings();
  const flag = (value: Value, known: boolean): boolean =>
    value === undefined ? known : value === true || value === 'on';
  const limited = (value: Value, known: number, least: number, most: number): number => {
    if (value === undefined) return known;
    const given = number(value, 1, '?');
    if (given >= least && given <= most) return given;
    return fail(`bad argument #1 to '?' (expected integer between ${least} and ${most})`);
  };
  const one =
    (work: (value: Value) => Value): LuaFunction =>
    (...args) =>
      args.length === 1 ? work(args[0]) : fail(`bad argument #1 to '?' (expected 1 argument)`);
  return {
    encode: one((value) => encode(value, settings, 0)),
    decode: one((value) => decode(value, settings)),
    null: jsonNull,
    new: () => {
      const own = new Table();
      for (const [name, value] of Object.entries(jsonLibrary())) own.set(name, value);
      return own;
    },
    encode_sparse_array: (convert: Value, ratio: Value, safe: Value) => {
      settings.sparseConvert = flag(convert, settings.sparseConvert);
      settings.sparseRatio = limited(ratio, settings.sparseRatio, 0, INT_MAX);
      settings.sparseSafe = limited(safe, settings.sparseSafe, 0, INT_MAX);
      return new Many([settings.sparseConvert, settings.sparseRatio, settings.sparseSafe]);
    },
    encode_max_depth: (depth: Value) =>
      (settings.encodeDepth = limited(depth, settings.encodeDepth, 1, INT_MAX)),
    decode_max_depth: (depth: Value) =>
      (settings.decodeDepth = limited(depth, settings.decodeDepth, 1, INT_MAX)),
    encode_number_precision: (digits: Value) =>
      (settings.precision = limited(digits, settings.precision, 1, 14)),
    encode_keep_buffer: (value: Value) => (settings.keepsBuffer = flag(value, settings.keepsBuffer)),
    encode_invalid_numbers: (value: Value) =>
      (settings.encodesInvalid = value === 'null' ? value : flag(value, settings.encodesInvalid === true)),
    decode_invalid_numbers: (value: Value) =>
      (settings.decodesInvalid = flag(value, settings.decodesInvalid)),
    _NAME: 'cjson',
    _VERSION: '2.1.0',
  };
}
