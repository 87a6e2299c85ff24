/** Strings as arrays of bits. */
import { bitFields } from '../bit-fields.ts';
import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, readSpan } from '../command.ts';
import { errors, RedisError } from '../errors.ts';
import { integer } from '../numbers.ts';
import type { Reply } from '../reply.ts';

const BITS_MAX = 2 ** 32;
const badOffset = new RedisError('ERR bit offset is not an integer or out of range');
const badBit = new RedisError('ERR bit is not an integer or out of range');

export const bits: Commands = {
  getbit: command(3, ({ db }, [, key, at]) => {
    const offset = readOffset(at);
    return bitAt(db.string(key) ?? '', offset);
  }),
  bitcount: command(-2, count),
  bitpos: command(-3, find),
  setbit: growing(4, ({ db }, [, key, at, bit]) => {
    const offset = readOffset(at);
    if (bit !== '0' && bit !== '1') throw badBit;
    const value = db.string(key) ?? '';
    const place = Math.floor(offset / 8);
    const mask = 128 >> (offset % 8);
    const old = bitAt(value, offset);
    if (place < value.length && String(old) === bit) return old;
    const byte = place < value.length ? value.charCodeAt(place) : 0;
    const changed = String.fromCharCode(bit === '1' ? byte | mask : byte & ~mask);
    db.put(key, value.slice(0, place).padEnd(place, '\0') + changed + value.slice(place + 1), 'setbit');
    return old;
  }),
  bitop: growing(-4, combine),
  bitfield: growing(-2, (client, words) => bitFields(client, words, true)),
  bitfield_ro: command(-2, (client, words) => bitFields(client, words, false)),
};

function readOffset(text: string): number {
  const offset = integer(text, badOffset);
  if (offset < 0 || offset >= BITS_MAX) throw badOffset;
  return offset;
}

function bitAt(value: string, offset: number): number {
  const place = Math.floor(offset / 8);
  return place < value.length ? (value.charCodeAt(place) >> (7 - (offset % 8))) & 1 : 0;
}

/**
 * The first bit (included) and the last (excluded) of a range. Commands count in bytes, or in bits if they
 * say so.
 */
function range(
  value: string,
  [start = '0', stop = '-1', unit = 'BYTE']: readonly string[],
): [number, number] {
  if (!/^(byte|bit)$/i.test(unit)) throw errors.syntax;
  const isBits = /^bit$/i.test(unit);
  const length = isBits ? 8 * value.length : value.length;
  // An end before the first byte means the first byte.
  const [from, to] = readSpan(start, integer(stop) < -length ? String(-length) : stop)(length);
  return isBits ? [from, to] : [8 * from, 8 * to];
}

function count({ db }: Client, words: Words): Reply {
  if (words.length === 3 || words.length > 5) throw errors.syntax;
  const value = db.string(words[1]);
  if (value === undefined) return 0;
  const [, , start, stop] = words;
  if (Number(start) < 0 && Number(stop) < 0 && Number(start) > Number(stop)) return 0;
  const [from, to] = range(value, words.slice(2));
  let ones = 0;
  for (let offset = from; offset < to; offset += 1) ones += bitAt(value, offset);
  return ones;
}

function find({ db }: Client, words: Words): Reply {
  const [, key, bit] = words;
  const wanted = integer(bit);
  if (wanted !== 0 && wanted !== 1) throw new RedisError('ERR The bit argument must be 1 or 0.');
  if (words.length > 6) throw errors.syntax;
  const value = db.string(key);
  if (value === undefined) return wanted === 0 ? 0 : -1;
  const [from, to] = range(value, words.slice(3));
  for (let offset = from; offset < to; offset += 1) if (bitAt(value, offset) === wanted) return offset;
  // Without an end, the string continues with zeros.
  return wanted === 0 && words.length < 5 && to > from ? 8 * value.length : -1;
}

const operators: { readonly [name: string]: (a: number, b: number) => number } = {
  AND: (a, b) => a & b,
  OR: (a, b) => a | b,
  XOR: (a, b) => a ^ b,
};

function combine({ db }: Client, [, name, target, ...keys]: Words): Reply {
  const operator = name.toUpperCase();
  const isNot = operator === 'NOT';
  if (!isNot && !Object.hasOwn(operators, operator)) throw errors.syntax;
  if (isNot && keys.length !== 1)
    throw new RedisError('ERR BITOP NOT must be called with a single source key.');
  const values = keys.map((key) => db.string(key) ?? '');
  const length = Math.max(...values.map((value) => value.length));
  let result = '';
  for (let i = 0; i < length; i += 1) {
    const bytes = values.map((value) => (i < value.length ? value.charCodeAt(i) : 0));
    result += String.fromCharCode(isNot ? ~bytes[0]! & 255 : bytes.reduce(operators[operator]!));
  }
  return db.store(target, result, 'set');
}
