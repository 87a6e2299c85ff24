/**
 * Plain data: null, booleans, safe integers, strings, arrays, and objects of these. Clients store it and the
 * machine answers with it, because it is the same after it was read from the log, a snapshot or a message.
 * Fields keep their order, and a field that is `undefined` is left out. Any other value becomes null.
 */
import { ByteReader, getU32 } from '../bytes.ts';
import type { ByteWriter } from '../bytes.ts';
import { defined } from '../assert.ts';
import { byCodeUnit } from '../text/by-code-unit.ts';
import { mixInteger, mixText, mixUnits, mixWord } from './digest.ts';

const tag = {
  null: 0,
  false: 1,
  true: 2,
  word: 3,
  integer: 4,
  negative: 5,
  text: 6,
  rawText: 7,
  array: 8,
  object: 9,
} as const;

const hasOwn = Object.prototype.hasOwnProperty;

/** Deeper values become null, so that recursion ends. */
const maxDepth = 16;

/** Length in UTF-8. A lone surrogate counts as three bytes. */
export function textBytes(text: string): number {
  let bytes = text.length;
  for (let i = 0; i < text.length; i += 1) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80) continue;
    if (isHighSurrogate(unit) && isLowSurrogate(text.charCodeAt(i + 1))) {
      bytes += 2;
      i += 1;
    } else bytes += unit < 0x800 ? 1 : 2;
  }
  return bytes;
}

/**
 * Whether a string is short enough for a name: of a key, an actor, a lock, a holder, a barrier or a
 * participant.
 */
export function fitsName(name: string, keyBytes: number): boolean {
  // A code unit takes three bytes at most.
  return name.length * 3 <= keyBytes || textBytes(name) <= keyBytes;
}

/** Writes a string. Lone surrogates, which UTF-8 cannot encode, are kept. */
export function writeText(writer: ByteWriter, text: string): void {
  if (isWellFormedText(text)) {
    writer.u8(tag.text);
    writer.text(text);
    return;
  }
  writer.u8(tag.rawText);
  writer.u32(text.length);
  for (let i = 0; i < text.length; i += 1) {
    const unit = text.charCodeAt(i);
    writer.u8(unit & 0xff);
    writer.u8(unit >>> 8);
  }
}

/** Reads what `writeText` wrote. @throws RangeError */
export function readText(reader: ByteReader): string {
  const value = readPlain(reader);
  if (typeof value !== 'string') throw new RangeError('expected a string');
  return value;
}

/** Compares what `writeText` wrote at `offset` with a text, by code unit. ASCII needs no decoding. */
export function compareWrittenText(bytes: Uint8Array, offset: number, text: string): number {
  if (bytes[offset] === tag.text) {
    const length = getU32(bytes, offset + 1);
    const start = offset + 5;
    for (let i = 0; ; i += 1) {
      if (i === length || i === text.length) return length - text.length;
      const byte = defined(bytes[start + i], 'a written text is whole');
      if (byte > 0x7f) break;
      if (byte !== text.charCodeAt(i)) return byte - text.charCodeAt(i);
    }
  }
  return byCodeUnit(readText(new ByteReader(bytes, offset)), text);
}

export function writePlain(writer: ByteWriter, value: unknown, depth = 0): void {
  if (typeof value === 'number' && Number.isSafeInteger(value)) writeInteger(writer, value);
  else if (typeof value === 'string') writeText(writer, value);
  else if (typeof value === 'boolean') writer.u8(value ? tag.true : tag.false);
  else if (typeof value !== 'object' || value === null || depth === maxDepth) writer.u8(tag.null);
  else if (Array.isArray(value)) {
    writer.u8(tag.array);
    writer.u32(value.length);
    for (const item of value) writePlain(writer, item, depth + 1);
  } else {
    writer.u8(tag.object);
    const fields = value as { readonly [name: string]: unknown };
    const countAt = writer.length;
    let count = 0;
    writer.u32(0);
    for (const name in fields) {
      if (!Object.hasOwn(fields, name) || fields[name] === undefined) continue;
      writeText(writer, name);
      writePlain(writer, fields[name], depth + 1);
      count += 1;
    }
    writer.patchU32(countAt, count);
  }
}

function writeInteger(writer: ByteWriter, value: number): void {
  if (value >= 0 && value <= 0xffffffff) {
    writer.u8(tag.word);
    writer.u32(value);
  } else {
    writer.u8(value < 0 ? tag.negative : tag.integer);
    writer.u53(Math.abs(value));
  }
}

/** Reads what `writePlain` wrote. @throws RangeError */
export function readPlain(reader: ByteReader): unknown {
  const kind = reader.u8();
  switch (kind) {
    case tag.null:
      return null;
    case tag.false:
      return false;
    case tag.true:
      return true;
    case tag.word:
      return reader.u32();
    case tag.integer:
      return reader.u53();
    case tag.negative:
      return -reader.u53();
    case tag.text:
      return reader.text();
    case tag.rawText:
      return readRawText(reader);
    case tag.array: {
      const items: unknown[] = [];
      for (let left = reader.u32(); left > 0; left -= 1) items.push(readPlain(reader));
      return items;
    }
    case tag.object: {
      const fields: { [name: string]: unknown } = {};
      for (let left = reader.u32(); left > 0; left -= 1) {
        const name = readText(reader);
        const value = readPlain(reader);
        // Plain assignment of `__proto__` would set the prototype instead of a field.
        if (name === '__proto__') Object.defineProperty(fields, name, { value, enumerable: true });
        else fields[name] = value;
      }
      return fields;
    }
    default:
      throw new RangeError(`unknown kind of value: ${kind}`);
  }
}

function readRawText(reader: ByteReader): string {
  let text = '';
  for (let left = reader.u32(); left > 0; left -= 1) {
    const low = reader.u8();
    text += String.fromCharCode(low | (reader.u8() << 8));
  }
  return text;
}

/** Mixes plain data into a hash. A value has the same hash after it was written and read. */
export function mixPlain(hash: number, value: unknown, depth = 0): number {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return mixInteger(hash ^ tag.integer, value);
  if (typeof value === 'string') return mixText(hash ^ tag.text, value);
  if (typeof value === 'boolean') return mixWord(hash, value ? tag.true : tag.false);
  if (typeof value !== 'object' || value === null || depth === maxDepth) return mixWord(hash, tag.null);
  return Array.isArray(value) ? mixItems(hash, value, depth + 1) : mixFields(hash, value, depth + 1);
}

// Separate functions, so that V8 can inline `mixPlain` into them. Most of their values are integers.
function mixItems(hash: number, items: readonly unknown[], depth: number): number {
  let h = mixWord(hash, tag.array);
  // Read the length once: V8 sees too many shapes of arrays here.
  const { length } = items;
  for (let i = 0; i < length; i += 1) h = mixPlain(h, items[i], depth);
  return mixWord(h, length);
}

function mixFields(hash: number, object: object, depth: number): number {
  const fields = object as { readonly [name: string]: unknown };
  let h = mixWord(hash, tag.object);
  let count = 0;
  for (const name in fields) {
    // In a for-in loop, V8 optimizes this call, but not `Object.hasOwn`.
    if (!hasOwn.call(fields, name)) continue;
    const field = fields[name];
    if (field === undefined) continue;
    h = mixPlain(mixName(h, name), field, depth);
    count += 1;
  }
  return mixWord(h, count);
}

const unitsOf = (name: string): readonly number[] => Array.from(name, (letter) => letter.charCodeAt(0));
const valueUnits = unitsOf('value');
const versionUnits = unitsOf('version');

/** Mixes `{ value, version }` like `mixPlain`. */
export function mixVersioned(hash: number, value: unknown, version: number): number {
  let h = mixWord(hash, tag.object);
  if (value !== undefined) h = mixPlain(mixUnits(h, valueUnits), value);
  h = mixInteger(mixUnits(h, versionUnits) ^ tag.integer, version);
  return mixWord(h, value === undefined ? 1 : 2);
}

/** Frequent names of fields, with their code units: this saves reading them for every answer. */
const knownNames = new Map(
  'value version error token count ttlUs nextTtlUs generation creation key clock actor counter context siblings'
    .split(' ')
    .map((name) => [name, unitsOf(name)]),
);

function mixName(hash: number, name: string): number {
  const units = knownNames.get(name);
  return units === undefined ? mixText(hash, name) : mixUnits(hash, units);
}

function isHighSurrogate(unit: number): boolean {
  return unit >= 0xd800 && unit <= 0xdbff;
}

function isLowSurrogate(unit: number): boolean {
  return unit >= 0xdc00 && unit <= 0xdfff;
}

function isWellFormedText(text: string): boolean {
  for (let i = 0; i < text.length; i += 1) {
    const unit = text.charCodeAt(i);
    if (unit < 0xd800 || unit > 0xdfff) continue;
    if (!isHighSurrogate(unit) || !isLowSurrogate(text.charCodeAt(i + 1))) return false;
    i += 1;
  }
  return true;
}
