/** Splits data from a connection, or from the append-only file, into commands. */
import { readInteger } from './numbers.ts';

const BULK_MAX = 512 * 1024 * 1024;
const ITEMS_MAX = 2 ** 31 - 1;
/** Before a client has given the password. */
const UNKNOWN_BULK_MAX = 16 * 1024;
const UNKNOWN_ITEMS_MAX = 10;
const LINE_MAX = 64 * 1024;

const [DOLLAR, ZERO, NINE, RETURN] = [36, 48, 57, 13];
/** Numbers with so many digits need no check. */
const SHORT = 8;

/** Invalid input. The connection is closed after the answer. */
export class ProtocolError extends Error {
  constructor(problem: string) {
    super(`ERR Protocol error: ${problem}`);
  }
}

export class Requests {
  #text = '';
  #at = 0;
  /**
   * The state of an incomplete command: its words, how many more follow, the length of the next one, and the
   * bytes that were read.
   */
  #words: string[] = [];
  #missing = 0;
  #length: number | null = null;
  #read = 0;

  /** Bytes of an incomplete command. */
  get left(): number {
    return this.#read + this.#text.length - this.#at;
  }

  /** @param text bytes, one character each */
  add(text: string): void {
    this.#text = this.#at === this.#text.length ? text : this.#text.slice(this.#at) + text;
    this.#at = 0;
  }

  /**
   * @param isKnown whether the client has given the password. Others may send only short commands
   * @returns the next command with its arguments; null: it is not complete yet
   * @throws ProtocolError
   */
  next(isKnown = true): string[] | null {
    for (;;) {
      if (this.#at >= this.#text.length) return null;
      const isList = this.#missing > 0 || this.#text.charCodeAt(this.#at) === 42;
      const words = isList ? this.#list(isKnown) : this.#line();
      if (words === null || words.length > 0) return words;
    }
  }

  #list(isKnown: boolean): string[] | null {
    if (this.#missing === 0) {
      const count = this.#number('mbulk');
      if (count === null) return null;
      if (Number.isNaN(count) || count > ITEMS_MAX) throw new ProtocolError('invalid multibulk length');
      if (!isKnown && count > UNKNOWN_ITEMS_MAX) throw new ProtocolError('unauthenticated multibulk length');
      if (count <= 0) {
        this.#read = 0;
        return [];
      }
      this.#missing = count;
    }
    const words = this.#words;
    for (; this.#missing > 0; this.#missing -= 1) {
      const length = this.#length ?? this.#bulkLength(isKnown);
      this.#length = length;
      if (length === null) return null;
      const end = this.#at + length;
      if (end + 2 > this.#text.length) return null;
      words.push(this.#text.slice(this.#at, end));
      this.#read += length + 2;
      this.#at = end + 2;
      this.#length = null;
    }
    this.#words = [];
    this.#read = 0;
    return words;
  }

  #bulkLength(isKnown: boolean): number | null {
    const sign = this.#text.charCodeAt(this.#at);
    if (Number.isNaN(sign)) return null;
    if (sign !== DOLLAR && this.#text.includes('\r\n', this.#at))
      throw new ProtocolError(`expected '$', got '${String.fromCharCode(sign)}'`);
    const length = this.#number('bulk');
    if (length === null) return null;
    if (!(length >= 0 && length <= BULK_MAX)) throw new ProtocolError('invalid bulk length');
    if (!isKnown && length > UNKNOWN_BULK_MAX) throw new ProtocolError('unauthenticated bulk length');
    return length;
  }

  /** Reads a line with a sign and a number. @returns NaN if it is none; null: the line is not complete yet */
  #number(what: string): number | null {
    const text = this.#text;
    const start = this.#at + 1;
    // Most lengths are short.
    let [end, value] = [start, 0];
    for (let code = text.charCodeAt(end); code >= ZERO && code <= NINE; code = text.charCodeAt(end)) {
      value = 10 * value + code - ZERO;
      end += 1;
    }
    const isPadded = end - start > 1 && text.charCodeAt(start) === ZERO;
    if (
      end === start ||
      isPadded ||
      end - start > SHORT ||
      text.charCodeAt(end) !== RETURN ||
      end + 2 > text.length
    ) {
      end = text.indexOf('\r\n', this.#at);
      if (end < 0) {
        if (text.length - this.#at > LINE_MAX) throw new ProtocolError(`too big ${what} count string`);
        return null;
      }
      value = Number(readInteger(text.slice(start, end)) ?? Number.NaN);
    }
    this.#read += end + 2 - this.#at;
    this.#at = end + 2;
    return value;
  }

  /** A command as plain text. */
  #line(): string[] | null {
    const end = this.#text.indexOf('\n', this.#at);
    if (end < 0) {
      if (this.left > LINE_MAX) throw new ProtocolError('too big inline request');
      return null;
    }
    const line = this.#text.slice(this.#at, end).trim();
    this.#at = end + 1;
    const word = /"((?:[^"\\]|\\.)*)"(?=\s|$)|'((?:[^'\\]|\\.)*)'(?=\s|$)|([^\s"']+)/g;
    if (line.replace(word, '').trim() !== '') throw new ProtocolError('unbalanced quotes in request');
    return [...line.matchAll(word)].map(
      ([, double, single, bare]) =>
        double?.replace(/\\(?:x([\da-f]{2})|(.))/gi, unescaped) ?? single?.replaceAll("\\'", "'") ?? bare!,
    );
  }
}

const escapes: { readonly [letter: string]: string } = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };

function unescaped(_: string, code: string | undefined, letter: string): string {
  return code === undefined ? (escapes[letter] ?? letter) : String.fromCharCode(Number.parseInt(code, 16));
}

/** A command in the format of the protocol. */
export function requestOf(words: readonly string[]): string {
  let text = `*${words.length}\r\n`;
  for (const word of words) text += `$${word.length}\r\n${word}\r\n`;
  return text;
}
