/** HPACK (RFC 7541), the compression of headers in HTTP/2. All texts have one character for each byte. */
import { latin1Of } from './bytes.ts';
import { huffmanCodes, staticTable, type HeaderField } from './hpack-tables.ts';

/** The first bits of a field say what it is. */
const INDEXED = 0x80;
const ADDS_TO_TABLE = 0x40;
const RESIZES_TABLE = 0x20;
const NEVER_INDEXED = 0x10;
const HUFFMAN = 0x80;
const FIELD_OVERHEAD = 32;

export interface Header {
  readonly name: string;
  readonly value: string;
  /** It must not be kept in tables for compression. */
  readonly isSensitive: boolean;
}

let characters: ReadonlyMap<number, string> | undefined;

/** Decodes the blocks of one direction of a connection, which must all pass through it in their order. */
export class HpackDecoder {
  /** The newest first. */
  readonly #table: HeaderField[] = [];
  #tableSize = 0;
  #tableSizeMax = 4096;
  #block: Uint8Array = new Uint8Array();
  #at = 0;

  /**
   * Null if the block is invalid. A reference to a block that this decoder has not seen gives a header with
   * an empty name, so that a trace can show the rest of a single packet.
   */
  decode(block: Uint8Array): Header[] | null {
    this.#block = block;
    this.#at = 0;
    const headers: Header[] = [];
    try {
      while (this.#at < block.length) headers.push(...this.#next());
      return headers;
    } catch {
      return null;
    }
  }

  #next(): Header[] {
    const first = this.#block[this.#at]!;
    if (first >= INDEXED) {
      const [name, value] = this.#fieldAt(this.#integer(7));
      return [{ name, value, isSensitive: false }];
    }
    const isAdded = first >= ADDS_TO_TABLE;
    if (!isAdded && first >= RESIZES_TABLE) {
      this.#tableSizeMax = this.#integer(5);
      this.#evict();
      return [];
    }
    const index = this.#integer(isAdded ? 6 : 4);
    const name = index === 0 ? this.#text() : this.#fieldAt(index)[0];
    const value = this.#text();
    if (isAdded) {
      this.#table.unshift([name, value]);
      this.#tableSize += sizeOf([name, value]);
      this.#evict();
    }
    return [{ name, value, isSensitive: !isAdded && first >= NEVER_INDEXED }];
  }

  #fieldAt(index: number): HeaderField {
    return staticTable[index - 1] ?? this.#table[index - 1 - staticTable.length] ?? ['', ''];
  }

  #evict(): void {
    while (this.#tableSize > this.#tableSizeMax) this.#tableSize -= sizeOf(this.#table.pop()!);
  }

  #take(length: number): Uint8Array {
    this.#at += length;
    if (!(this.#at <= this.#block.length)) throw new RangeError('The block ends within a header.');
    return this.#block.subarray(this.#at - length, this.#at);
  }

  /** @param bits how many of the first byte belong to the number. If all are set, more bytes follow */
  #integer(bits: number): number {
    const full = 2 ** bits - 1;
    let value = this.#take(1)[0]! & full;
    for (let weight = 1, hasMore = value === full; hasMore; weight *= 0x80) {
      const byte = this.#take(1)[0]!;
      value += (byte & 0x7f) * weight;
      hasMore = byte >= 0x80;
    }
    return value;
  }

  #text(): string {
    const isHuffman = (this.#block[this.#at] ?? 0) >= HUFFMAN;
    const bytes = this.#take(this.#integer(7));
    return isHuffman ? fromHuffman(bytes) : latin1Of(bytes);
  }
}

function sizeOf([name, value]: HeaderField): number {
  return name.length + value.length + FIELD_OVERHEAD;
}

function fromHuffman(bytes: Uint8Array): string {
  characters ??= huffmanCodes();
  let text = '';
  let code = 1;
  for (const byte of bytes)
    for (let bit = 7; bit >= 0; bit -= 1) {
      code = code * 2 + ((byte >> bit) & 1);
      const character = characters.get(code);
      if (character === undefined) continue;
      text += character;
      code = 1;
    }
  // Up to seven ones fill the last byte.
  if (code > 0xff || (code & (code + 1)) !== 0) throw new RangeError('The text ends within a character.');
  return text;
}

/**
 * Writes each header in full, as HPACK allows. So the length of a block does not depend on earlier ones, and
 * a trace can show each packet alone. The block first empties the table, which suits any settings of its
 * reader.
 */
export function encodeHpack(headers: readonly Header[]): string {
  const fields = headers.map(
    ({ name, value, isSensitive }) =>
      String.fromCharCode(isSensitive ? NEVER_INDEXED : 0) + withLength(name) + withLength(value),
  );
  return String.fromCharCode(RESIZES_TABLE) + fields.join('');
}

function withLength(text: string): string {
  if (text.length < 0x7f) return String.fromCharCode(text.length) + text;
  const bytes = [0x7f];
  let rest = text.length - 0x7f;
  for (; rest >= 0x80; rest >>= 7) bytes.push(0x80 | (rest & 0x7f));
  return String.fromCharCode(...bytes, rest) + text;
}
