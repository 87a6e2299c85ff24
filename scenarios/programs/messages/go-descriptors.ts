/**
 * Finds the descriptors of Protocol Buffers in generated Go code. A `.pb.go` file holds its whole `.proto`
 * file in this binary form, so it is there even if the `.proto` file is in another repository.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { unlessItThrows } from './proto-files.ts';

/** Generators before 2020 compress the bytes. Since 2025, they are a sum of string literals. */
const asBytes = /^var (?:fileDescriptor\w*|file_\w+_rawDesc) = \[\]byte\{([^}]*)\}/gm;
const asCastBytes = /^var file_\w+_rawDesc = string\(\[\]byte\{([^}]*)\}/gm;
const asText = /^const file_\w+_rawDesc = "" \+\r?\n((?:\t".*\r?\n)+)/gm;
const GZIP = 0x1f;
const escapes: { readonly [letter: string]: number } = { a: 7, b: 8, t: 9, n: 10, v: 11, f: 12, r: 13 };

export function descriptorsInFolder(folder: string): Uint8Array[] {
  return (unlessItThrows(() => readdirSync(folder)) ?? [])
    .filter((name) => name.endsWith('.pb.go'))
    .sort()
    .flatMap((name) => unlessItThrows(() => descriptorsIn(readFileSync(join(folder, name), 'utf8'))) ?? []);
}

function descriptorsIn(source: string): Uint8Array[] {
  const lists = [...source.matchAll(asBytes), ...source.matchAll(asCastBytes)].map(([, list = '']) =>
    Uint8Array.from(list.match(/0x[\da-f]{2}/g) ?? [], Number),
  );
  const texts = [...source.matchAll(asText)].map(([, literals = '']) => bytesOfLiterals(literals));
  return [...lists.map((bytes) => (bytes[0] === GZIP ? gunzipSync(bytes) : bytes)), ...texts];
}

function bytesOfLiterals(literals: string): Uint8Array {
  const text = [...literals.matchAll(/"(.*)"/g)].map(([, inner]) => inner).join('');
  return Buffer.concat((text.match(/\\(x..|u.{4}|U.{8}|.)|[^\\]+/g) ?? []).map(bytesOfPiece));
}

/** @param piece one escape, or a text without any */
function bytesOfPiece(piece: string): Uint8Array {
  if (!piece.startsWith('\\')) return Buffer.from(piece);
  const letter = piece[1]!;
  const number = Number.parseInt(piece.slice(2), 16);
  if (letter === 'u' || letter === 'U') return Buffer.from(String.fromCodePoint(number));
  return Uint8Array.of(letter === 'x' ? number : (escapes[letter] ?? letter.charCodeAt(0)));
}
