/**
 * Reads the values that nearly all events have, such as `3`, `nil`, `:read` or `[7 [1 2]]`. The general EDN
 * parser takes many times as long for them, and a history has millions.
 */
import { LookAlikes } from './edn-look-alikes.ts';
import { inSetOrder } from './set-order.ts';

/** Deeper values go to the general parser, whose scanner enforces the limit of nesting. */
export const simpleDepthMax = 4;
/** Integers of up to this many digits are exact in a double. */
export const safeDigits = 15;

const code = (character: string): number => character.charCodeAt(0);
const quote = code('"');
const backslash = code('\\');
const colon = code(':');
const minus = code('-');
const zero = code('0');
const hash = code('#');
const lineEnd = code('\n');
const vectorStart = code('[');
const vectorEnd = code(']');
const mapStart = code('{');
const mapEnd = code('}');

const space = 1;
const letter = 2;
const closer = 3;
const kinds = new Uint8Array(128);
for (const c of ' ,\t\r') kinds[code(c)] = space;
for (const c of ']}\n') kinds[code(c)] = closer;
for (let c = 0; c < kinds.length; c += 1) if (/[\w-]/.test(String.fromCharCode(c))) kinds[c] = letter;

const constants = [
  ['nil', null],
  ['true', true],
  ['false', false],
] as const;

/** Reads values that stand on one line, and have only one spelling. `undefined` stands for any other. */
export class SimpleScanner {
  text = '';
  at = 0;
  readonly #alikes: LookAlikes;

  constructor(alikes: LookAlikes) {
    this.#alikes = alikes;
  }

  /** Moves past spaces. @returns the code of the next character; −1 at the end */
  peek(): number {
    const { text } = this;
    for (let { at } = this; at < text.length; at += 1) {
      const next = text.charCodeAt(at);
      if (next < kinds.length && kinds[next] === space) continue;
      this.at = at;
      return next;
    }
    this.at = text.length;
    return -1;
  }

  /** Moves past the closing brace of a map, if that comes next. */
  leavesMap(): boolean {
    if (this.peek() !== mapEnd) return false;
    this.at += 1;
    return true;
  }

  /** The same plain data as the general parser gives. */
  value(depth = 0): unknown {
    const first = this.peek();
    if (first === colon) {
      const from = this.at;
      return this.skipKeyword() ? this.#alikes.text(this.text.slice(from, this.at), 'keyword') : undefined;
    }
    if (first === minus || (first >= zero && first <= zero + 9)) return this.#integer();
    if (first === quote) return this.#string();
    if (first === vectorStart) return this.#items(1, vectorEnd, depth);
    if (first === hash && this.text.charCodeAt(this.at + 1) === mapStart) {
      const items = this.#items(2, mapEnd, depth);
      return items && inSetOrder(items);
    }
    for (const [word, value] of constants) {
      if (!this.text.startsWith(word, this.at)) continue;
      this.at += word.length;
      return this.#isAtEnd() ? value : undefined;
    }
    return undefined;
  }

  /** @returns whether a simple keyword was there */
  skipKeyword(): boolean {
    const { text, at: from } = this;
    if (text.charCodeAt(from) !== colon) return false;
    let at = from + 1;
    while (at < text.length && kinds[text.charCodeAt(at)] === letter) at += 1;
    this.at = at;
    return at > from + 1 && this.#isAtEnd();
  }

  #integer(): number | undefined {
    const { text } = this;
    const isNegative = text.charCodeAt(this.at) === minus;
    const from = this.at + Number(isNegative);
    let at = from;
    let size = 0;
    for (; at < text.length; at += 1) {
      const digit = text.charCodeAt(at) - zero;
      if (digit < 0 || digit > 9) break;
      size = size * 10 + digit;
    }
    this.at = at;
    const hasOtherSpelling = text.charCodeAt(from) === zero && (isNegative || at > from + 1);
    if (at === from || at - from > safeDigits || hasOtherSpelling || !this.#isAtEnd()) return undefined;
    return isNegative ? -size : size;
  }

  #string(): string | undefined {
    const { text, at: from } = this;
    for (let at = from + 1; at < text.length; at += 1) {
      const next = text.charCodeAt(at);
      if (next === backslash || next === lineEnd) return undefined;
      if (next !== quote) continue;
      this.at = at + 1;
      return this.#alikes.string(text.slice(from + 1, at));
    }
    return undefined;
  }

  #items(openerLength: number, end: number, depth: number): unknown[] | undefined {
    if (depth === simpleDepthMax) return undefined;
    this.at += openerLength;
    const items: unknown[] = [];
    while (this.peek() !== end) {
      const item = this.value(depth + 1);
      if (item === undefined) return undefined;
      items.push(item);
    }
    this.at += 1;
    return items;
  }

  /** Whether an atom ends here. */
  #isAtEnd(): boolean {
    if (this.at === this.text.length) return true;
    const kind = kinds[this.text.charCodeAt(this.at)];
    return kind === space || kind === closer;
  }
}

/** @returns the same plain data as the general parser; `undefined` if the text is not a simple value */
export function simpleValue(text: string, alikes = new LookAlikes()): unknown {
  const scanner = new SimpleScanner(alikes);
  scanner.text = text;
  const value = scanner.value();
  return scanner.at === text.length ? value : undefined;
}
