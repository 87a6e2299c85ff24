/** `cmsgpack`. */
import { fail } from './operations.ts';
import { number, text } from './string-library.ts';
import type { Value } from './values.ts';
import { Many, Table, typeOf } from './values.ts';

/** Tables in tables. Deeper ones are packed as nil. */
const DEPTH_MAX = 16;

function pack(...values: Value[]): string {
  if (values.length === 0) return fail(`bad argument #0 to 'pack' (MessagePack pack needs input.)`);
  return values.map((value) => packed(value, 0)).join('');
}

function packed(value: Value, depth: number): string {
  if (value === undefined || value === null) return '\xc0';
  if (typeof value === 'boolean') return value ? '\xc3' : '\xc2';
  if (typeof value === 'number') return packedNumber(value);
  if (typeof value === 'string') return sized(value.length, 0xa0, 31, [0xd9, 0xda, 0xdb]) + value;
  if (!(value instanceof Table)) return fail(`cannot pack a ${typeOf(value)}`);
  if (depth === DEPTH_MAX) return '\xc0';
  const inner = (item: Value): string => packed(item, depth + 1);
  const entries = [...value.entries()];
  if (entries.length === value.length)
    return sized(value.length, 0x90, 15, [null, 0xdc, 0xdd]) + value.list.map(inner).join('');
  return sized(entries.length, 0x80, 15, [null, 0xde, 0xdf]) + entries.flat().map(inner).join('');
}

/** The header of a value with a size. Small sizes need only one byte. */
function sized(size: number, small: number, smallMax: number, signs: readonly (number | null)[]): string {
  if (size <= smallMax) return String.fromCharCode(small + size);
  const [one, two, four] = signs;
  if (one != null && size < 2 ** 8) return String.fromCharCode(one) + bytes(size, 1);
  return size < 2 ** 16
    ? String.fromCharCode(two!) + bytes(size, 2)
    : String.fromCharCode(four!) + bytes(size, 4);
}

function bytes(value: number, count: number): string {
  let all = '';
  for (let i = count - 1; i >= 0; i -= 1) all += String.fromCharCode(Math.floor(value / 2 ** (8 * i)) & 255);
  return all;
}

function packedNumber(value: number): string {
  if (!Number.isSafeInteger(value)) {
    const buffer = Buffer.alloc(9);
    const isShort = Math.fround(value) === value;
    buffer[0] = isShort ? 0xca : 0xcb;
    if (isShort) buffer.writeFloatBE(value, 1);
    else buffer.writeDoubleBE(value, 1);
    return buffer.toString('latin1', 0, isShort ? 5 : 9);
  }
  if (value >= -32 && value < 128) return bytes(value & 255, 1);
  const sizes = value < 0 ? [2 ** 7, 2 ** 15, 2 ** 31] : [2 ** 8, 2 ** 16, 2 ** 32];
  const place = sizes.findIndex((size) => (value < 0 ? -value <= size : value < size));
  const power = place < 0 ? 3 : place;
  const sign = String.fromCharCode((value < 0 ? 0xd0 : 0xcc) + power);
  if (power < 3) return sign + bytes(value < 0 ? value + 2 ** (8 * 2 ** power) : value, 2 ** power);
  const buffer = Buffer.alloc(8);
  buffer.writeBigInt64BE(BigInt(value));
  return sign + buffer.toString('latin1');
}

function unpack(value: Value): Value {
  const reader = new Reader(text(value, 1, 'unpack'));
  const values: Value[] = [];
  while (reader.left > 0) values.push(reader.next());
  return new Many(values);
}

/** Reads some values. @returns also where to go on; -1: that was all */
function unpackSome(value: Value, most: Value, from: Value = 0): Value {
  const source = text(value, 1, 'unpack');
  const [limit, start] = [number(most, 2, 'unpack'), number(from, 3, 'unpack')];
  if (start < 0 || limit < 0)
    return fail(`Invalid request to unpack with offset of ${start} and limit of ${source.length}.`);
  if (start > source.length) return fail(`Start offset ${start} greater than input length ${source.length}.`);
  const reader = new Reader(source.slice(start));
  const values: Value[] = [];
  while (reader.left > 0 && values.length < limit) values.push(reader.next());
  return new Many([reader.left === 0 ? -1 : source.length - reader.left, ...values]);
}

class Reader {
  readonly #bytes: Buffer;
  #at = 0;
  constructor(source: string) {
    this.#bytes = Buffer.from(source, 'latin1');
  }
  get left(): number {
    return this.#bytes.length - this.#at;
  }

  next(): Value {
    const sign = this.#unsigned(1);
    if (sign < 0x80) return sign;
    if (sign < 0x90) return this.#map(sign & 15);
    if (sign < 0xa0) return this.#list(sign & 15);
    if (sign < 0xc0) return this.#text(sign & 31);
    if (sign >= 0xe0) return sign - 256;
    if (sign === 0xc0) return undefined;
    if (sign === 0xc2 || sign === 0xc3) return sign === 0xc3;
    if (sign >= 0xc4 && sign <= 0xc6) return this.#text(this.#unsigned(2 ** (sign - 0xc4)));
    if (sign === 0xca) return this.#take(4).readFloatBE();
    if (sign === 0xcb) return this.#take(8).readDoubleBE();
    if (sign >= 0xcc && sign <= 0xcf) return this.#unsigned(2 ** (sign - 0xcc));
    if (sign === 0xd3) return Number(this.#take(8).readBigInt64BE());
    if (sign >= 0xd0 && sign <= 0xd2) {
      const size = 2 ** (sign - 0xd0);
      return this.#take(size).readIntBE(0, size);
    }
    if (sign >= 0xd9 && sign <= 0xdb) return this.#text(this.#unsigned(2 ** (sign - 0xd9)));
    if (sign === 0xdc || sign === 0xdd) return this.#list(this.#unsigned(2 * (sign - 0xdb)));
    if (sign === 0xde || sign === 0xdf) return this.#map(this.#unsigned(2 * (sign - 0xdd)));
    return fail('Bad data format in input.');
  }

  #take(count: number): Buffer {
    if (this.left < count) return fail('Missing bytes in input.');
    this.#at += count;
    return this.#bytes.subarray(this.#at - count, this.#at);
  }
  #unsigned(size: number): number {
    const taken = this.#take(size);
    return size === 8 ? Number(taken.readBigUInt64BE()) : taken.readUIntBE(0, size);
  }
  #text(size: number): string {
    return this.#take(size).toString('latin1');
  }
  #list(size: number): Table {
    const table = new Table();
    for (let i = 1; i <= size; i += 1) table.set(i, this.next());
    return table;
  }
  #map(size: number): Table {
    const table = new Table();
    for (let i = 0; i < size; i += 1) {
      const key = this.next();
      table.set(key, this.next());
    }
    return table;
  }
}

export const messagePackLibrary = {
  pack,
  unpack,
  unpack_one: (value: Value, from: Value) => unpackSome(value, 1, from),
  unpack_limit: unpackSome,
};
