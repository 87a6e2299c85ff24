/** BITFIELD: integers of any width in the bits of a string. */
import type { Client } from './client.ts';
import type { Words } from './command.ts';
import { Options } from './command.ts';
import { errors, RedisError } from './errors.ts';
import { plain, readInteger } from './numbers.ts';
import type { Reply } from './reply.ts';

const BYTES_MAX = 512 * 1024 * 1024;
const badType = new RedisError(
  'ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.',
);
const badOffset = new RedisError('ERR bit offset is not an integer or out of range');

/** Where an integer stands, and how it is read. */
interface Field {
  readonly isSigned: boolean;
  readonly bits: number;
  readonly offset: number;
}

interface Operation extends Field {
  readonly name: 'GET' | 'SET' | 'INCRBY';
  readonly amount: bigint;
  readonly overflow: string;
}

/** @param mayWrite false for BITFIELD_RO */
export function bitFields({ db }: Client, words: Words, mayWrite: boolean): Reply {
  const [, key] = words;
  const operations = readOperations(words);
  const writes = operations.filter(({ name }) => name !== 'GET');
  if (writes.length > 0 && !mayWrite)
    throw new RedisError('ERR BITFIELD_RO only supports the GET subcommand');
  const known = db.string(key);
  const length = Math.max(0, ...writes.map(({ offset, bits }) => Math.floor((offset + bits - 1) / 8) + 1));
  let value = (known ?? '').padEnd(length, '\0');
  const isLonger = writes.length > 0 && value.length !== known?.length;
  let changes = 0;
  const results = operations.map((operation) => {
    const old = read(value, operation);
    if (operation.name === 'GET') return plain(old);
    const next = resultOf(old, operation);
    if (next === null) return null;
    value = written(value, operation, next);
    if (isLonger || next !== old) changes += 1;
    return plain(operation.name === 'SET' ? old : next);
  });
  if (changes > 0) db.put(key, value, 'setbit');
  else if (isLonger) db.orNew(key, undefined, () => value);
  return results;
}

function readOperations(words: Words): readonly Operation[] {
  const options = new Options(words, 2);
  const operations: Operation[] = [];
  let overflow = 'WRAP';
  while (options.left > 0) {
    const name = options.name();
    if (name === 'OVERFLOW' && options.left >= 1) {
      overflow = options.name();
      if (!/^(WRAP|SAT|FAIL)$/.test(overflow)) throw new RedisError('ERR Invalid OVERFLOW type specified');
      continue;
    }
    const isGet = name === 'GET';
    if ((!isGet && name !== 'SET' && name !== 'INCRBY') || options.left < (isGet ? 2 : 3))
      throw errors.syntax;
    const field = readField(options.text(), options.text());
    const amount = isGet ? 0 : readInteger(options.text());
    if (amount === undefined) throw errors.notInteger;
    operations.push({ ...field, name, amount: BigInt(amount), overflow });
  }
  return operations;
}

function readField(type: string, place: string): Field {
  const isSigned = type.startsWith('i');
  const bits = Number(readInteger(type.slice(1)) ?? 0);
  if (!/^[iu]/.test(type) || bits < 1 || bits > (isSigned ? 64 : 63)) throw badType;
  // `#2` is the third integer of this width.
  const isCounted = place.startsWith('#');
  const count = readInteger(isCounted ? place.slice(1) : place);
  const offset = Number(count ?? -1) * (isCounted ? bits : 1);
  if (offset < 0 || offset / 8 >= BYTES_MAX) throw badOffset;
  return { isSigned, bits, offset };
}

/** The bytes in which the integer stands, as one number, and the bits behind it. */
function around(
  value: string,
  { offset, bits }: Field,
): { from: number; to: number; all: bigint; behind: bigint } {
  const [from, to] = [Math.floor(offset / 8), Math.ceil((offset + bits) / 8)];
  let all = 0n;
  for (let i = from; i < to; i += 1) all = (all << 8n) | BigInt(i < value.length ? value.charCodeAt(i) : 0);
  return { from, to, all, behind: BigInt(8 * to - offset - bits) };
}

function read(value: string, field: Field): bigint {
  const { all, behind } = around(value, field);
  return (field.isSigned ? BigInt.asIntN : BigInt.asUintN)(field.bits, all >> behind);
}

function written(value: string, field: Field, next: bigint): string {
  const { from, to, all, behind } = around(value, field);
  const mask = ((1n << BigInt(field.bits)) - 1n) << behind;
  let rest = (all & ~mask) | (BigInt.asUintN(field.bits, next) << behind);
  let bytes = '';
  for (let i = from; i < to; i += 1) {
    bytes = String.fromCharCode(Number(rest & 255n)) + bytes;
    rest >>= 8n;
  }
  return value.slice(0, from) + bytes + value.slice(to);
}

/** The new value; null: it does not fit, and must stay as it is. */
function resultOf(old: bigint, { name, amount, bits, isSigned, overflow }: Operation): bigint | null {
  const given = isSigned ? amount : BigInt.asUintN(64, amount);
  const next = name === 'SET' ? given : old + amount;
  const width = BigInt(isSigned ? bits - 1 : bits);
  const [least, most] = [isSigned ? -(1n << width) : 0n, (1n << width) - 1n];
  if (next >= least && next <= most) return next;
  if (overflow === 'FAIL') return null;
  if (overflow === 'SAT') return next > most ? most : least;
  return (isSigned ? BigInt.asIntN : BigInt.asUintN)(bits, next);
}
