/**
 * Digests of plain data, for messages and observations without a digest of their own. Values that differ in
 * any integer, string, flag or field name get different digests (with the usual probability of 32 bits).
 * Equal values get the same digest on every machine.
 */
import type { Codec } from '../core/ports.ts';
import { isDate, isMapOrSet } from '../core/text/realms.ts';
import { jsonText } from './plain-copy.ts';

const hasOwn = Object.prototype.hasOwnProperty;

/** The greatest depth. It also ends cycles. */
const DEPTH = 16;

/** Mixes a 32-bit integer into the digest `h`. */
export function mixed(h: number, value: number): number {
  const x = Math.imul(h ^ value, 0x9e3779b1);
  return x ^ (x >>> 15);
}

/**
 * A cache of digest steps for names. Every replica makes the same observations of an entry, and hashing the
 * names letter by letter would take most of the time. A step depends only on the previous digest and the
 * name. The name is part of the key, because the kinds of all observations follow the same digest.
 */
const STEPS = 16_384;
const stepFrom = new Int32Array(STEPS);
const stepTo = new Int32Array(STEPS);
const stepName = new Array<string>(STEPS).fill('');
/** Shorter names are hashed as fast as they are looked up. Longer texts are not cached. */
const STEP_NAME_MIN = 4;
const STEP_NAME_MAX = 32;

/** @param isField whether this is a field name. Other texts may be slices of longer ones */
function mixedName(h: number, name: string, isField: boolean): number {
  const { length } = name;
  if (length < STEP_NAME_MIN || length > STEP_NAME_MAX) return mixedText(h, name);
  const place = (h + length * 64 + name.charCodeAt(length >> 1)) & (STEPS - 1);
  if (stepFrom[place] !== h || stepName[place] !== name) {
    stepFrom[place] = h;
    stepName[place] = isField ? name : standalone(name);
    stepTo[place] = mixedText(h, name);
  }
  return stepTo[place] as number;
}

/** The same text as a field name. A slice would keep the whole original text in memory. */
function standalone(name: string): string {
  return Object.keys({ [name]: 0 })[0] as string;
}

function mixedText(h: number, text: string): number {
  let x = mixed(h, text.length);
  for (let i = 0; i < text.length; i += 1) x = mixed(x, text.charCodeAt(i));
  return x;
}

function mixedNumber(h: number, value: number): number {
  // The same result as the next line for 32-bit integers, without its divisions.
  if ((value | 0) === value) return mixed(mixed(h, value), value >> 31);
  if (Number.isInteger(value))
    return mixed(mixed(h, (value % 4294967296) | 0), Math.floor(value / 4294967296) | 0);
  // The language defines the shortest decimal text of a double.
  return mixedText(h, String(value));
}

function mixedValue(h: number, value: unknown, depth: number): number {
  if (typeof value === 'number') return mixedNumber(mixed(h, 1), value);
  if (typeof value === 'string') return mixedText(mixed(h, 2), value);
  if (typeof value === 'boolean') return mixed(h, value ? 3 : 4);
  if (typeof value === 'bigint') return mixedText(mixed(h, 5), String(value));
  if (typeof value !== 'object') return mixed(h, 6);
  return value === null ? mixed(h, 7) : mixedObject(h, value, depth);
}

function mixedObject(h: number, value: object, depth: number): number {
  if (depth === DEPTH) return mixed(h, 8);
  let x = h;
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    // Read only once, because arrays have more shapes than V8 can optimise for.
    const { length } = items;
    x = mixed(mixed(x, 10), length);
    for (let i = 0; i < length; i += 1) x = mixedValue(x, items[i], depth + 1);
    return x;
  }
  if (value instanceof Uint8Array) {
    x = mixed(mixed(x, 9), value.length);
    for (let i = 0; i < value.length; i += 1) x = mixed(x, value[i] as number);
    return x;
  }
  if (value instanceof Map || value instanceof Set) return mixedItems(h, value, depth);
  const empty = mixed(h, 12);
  x = empty;
  const fields = value as { readonly [name: string]: unknown };
  // The order of Object.keys, without allocating its array.
  for (const name in fields) {
    if (!hasOwn.call(fields, name)) continue;
    const field = fields[name];
    x = mixedName(x, name, true);
    // Kinds are mostly constant strings, like names.
    x =
      name === 'kind' && typeof field === 'string'
        ? mixedName(mixed(x, 2), field, false)
        : mixedValue(x, field, depth + 1);
  }
  if (x !== empty) return x;
  if (isDate(value)) return mixedNumber(x, value.getTime());
  return isMapOrSet(value) ? mixedItems(h, value, depth) : x;
}

function mixedItems(h: number, items: Iterable<unknown> & { readonly size: number }, depth: number): number {
  let x = mixed(mixed(h, 11), items.size);
  for (const item of items) x = mixedValue(x, item, depth + 1);
  return x;
}

/**
 * A 32-bit digest of plain data: numbers, strings, booleans, arrays, bytes, maps and objects, in their given
 * order.
 */
export function digestOfData(value: unknown): number {
  return mixedValue(0x5bd1e995, value, 0);
}

/** The codec of systems that have none: messages are digested as plain data, and cannot be sent as bytes. */
export const plainCodec: Codec = {
  digest: digestOfData,
  describe: (message) => describePlain(message),
};

let describesWhole = false;

/**
 * During the work, `plainCodec` cuts no text. This is no parameter, because other codecs wrap that one, as in
 * `withConnections()`. No hash covers these texts.
 */
export function withWholeMessages<T>(work: () => T): T {
  describesWhole = true;
  try {
    return work();
  } finally {
    describesWhole = false;
  }
}

function describePlain(message: unknown): string {
  if (describesWhole) return jsonText(message);
  const text =
    JSON.stringify(message, (_key, value: unknown) => (typeof value === 'bigint' ? `${value}n` : value)) ??
    'undefined';
  return text.length <= 120 ? text : `${text.slice(0, 117)}...`;
}
