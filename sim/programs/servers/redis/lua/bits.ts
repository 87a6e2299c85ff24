/** `bit` and `struct`: operations on 32-bit integers, and binary encoding. */
import { fail } from './operations.ts';
import { number, text } from './string-library.ts';
import type { LuaFunction, Value } from './values.ts';
import { Many } from './values.ts';

/** The lowest 32 bits as a signed integer. */
function bitsOf(value: Value, place: number, name: string): number {
  return Number(BigInt.asIntN(32, BigInt(Math.round(number(value, place, name)))));
}
const combined =
  (name: string, combine: (a: number, b: number) => number): LuaFunction =>
  (...values) =>
    values.map((value, i) => bitsOf(value, i + 1, name)).reduce(combine);
const shifted =
  (name: string, shift: (value: number, by: number) => number): LuaFunction =>
  (value, by) =>
    shift(bitsOf(value, 1, name), bitsOf(by, 2, name) & 31) | 0;

export const bitLibrary: { readonly [name: string]: LuaFunction } = {
  tobit: (value) => bitsOf(value, 1, 'tobit'),
  bnot: (value) => ~bitsOf(value, 1, 'bnot'),
  band: combined('band', (a, b) => a & b),
  bor: combined('bor', (a, b) => a | b),
  bxor: combined('bxor', (a, b) => a ^ b),
  lshift: shifted('lshift', (value, by) => value << by),
  rshift: shifted('rshift', (value, by) => value >>> by),
  arshift: shifted('arshift', (value, by) => value >> by),
  rol: shifted('rol', (value, by) => (value << by) | (value >>> (32 - by))),
  ror: shifted('ror', (value, by) => (value >>> by) | (value << (32 - by))),
  bswap: (value) => {
    const buffer = Buffer.alloc(4);
    buffer.writeInt32BE(bitsOf(value, 1, 'bswap'));
    return buffer.readInt32LE();
  },
  tohex: (value, digits = 8) => {
    const count = number(digits, 2, 'tohex');
    const shown = (bitsOf(value, 1, 'tohex') >>> 0).toString(16).padStart(8, '0').slice(-Math.abs(count));
    return count < 0 ? shown.toUpperCase() : shown;
  },
};

/** Sizes of C types on 64-bit machines. */
const sizes: { readonly [letter: string]: number } = { b: 1, h: 2, i: 4, l: 8, t: 8, f: 4, d: 8 };

interface Part {
  readonly letter: string;
  readonly size: number | null;
  readonly little: boolean;
}

function partsOf(format: string): readonly Part[] {
  let little = true;
  return [...format.matchAll(/([<>=! ])|([a-zA-Z])(\d*)/g)].flatMap(([, order, letter, count]) => {
    if (order !== undefined) {
      if (order === '<' || order === '>') little = order === '<';
      return [];
    }
    const size = count === '' ? null : Number(count);
    return [{ letter: letter!, size: size ?? sizes[letter!.toLowerCase()] ?? null, little }];
  });
}

function packedInteger(value: number, size: number, little: boolean): string {
  const whole = BigInt.asUintN(8 * size, BigInt(Math.trunc(value)));
  const bytes = Array.from({ length: size }, (_, i) =>
    String.fromCharCode(Number((whole >> BigInt(8 * i)) & 255n)),
  );
  return (little ? bytes : bytes.reverse()).join('');
}

export const structLibrary: { readonly [name: string]: LuaFunction } = {
  pack: (format, ...values) => {
    let place = 0;
    return partsOf(text(format, 1, 'pack'))
      .map(({ letter, size, little }) => {
        if (letter === 'x') return '\0';
        const value = values[place];
        place += 1;
        if (letter === 's') return `${text(value, place + 1, 'pack')}\0`;
        if (letter === 'c')
          return text(value, place + 1, 'pack').slice(0, size === 0 ? undefined : (size ?? 1));
        const amount = number(value, place + 1, 'pack');
        if (letter !== 'd' && letter !== 'f') return packedInteger(amount, size!, little);
        const buffer = Buffer.alloc(letter === 'd' ? 8 : 4);
        if (letter === 'd') buffer.writeDoubleLE(amount);
        else buffer.writeFloatLE(amount);
        return (little ? buffer : buffer.reverse()).toString('latin1');
      })
      .join('');
  },
  unpack: (format, value, from = 1) => {
    const source = text(value, 2, 'unpack');
    let at = number(from, 3, 'unpack') - 1;
    const values: Value[] = [];
    for (const { letter, size, little } of partsOf(text(format, 1, 'unpack'))) {
      const count = letter === 's' ? source.indexOf('\0', at) - at : (size ?? 1);
      const length = letter === 'c' && count === 0 ? Number(values.pop()) : count;
      if (length < 0 || at + length > source.length) return fail('data string too short');
      const bytes = source.slice(at, at + length);
      at += length + (letter === 's' ? 1 : 0);
      if (letter === 'x') continue;
      if (letter === 's' || letter === 'c') {
        values.push(bytes);
        continue;
      }
      const buffer = Buffer.from(bytes, 'latin1');
      if (!little) buffer.reverse();
      if (letter === 'd' || letter === 'f')
        values.push(letter === 'd' ? buffer.readDoubleLE() : buffer.readFloatLE());
      else {
        let whole = 0n;
        for (const byte of [...buffer].reverse()) whole = (whole << 8n) | BigInt(byte);
        const isSigned = letter === letter.toLowerCase() && letter !== 't';
        values.push(Number(isSigned ? BigInt.asIntN(8 * length, whole) : whole));
      }
    }
    return new Many([...values, at + 1]);
  },
  size: (format) => partsOf(text(format, 1, 'size')).reduce((sum, { size }) => sum + (size ?? 1), 0),
};
