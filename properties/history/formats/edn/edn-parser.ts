/**
 * Parses EDN (github.com/edn-format/edn) straight into plain data; `edn-values.ts` says what each value
 * becomes. A history has millions of events, so the usual values allocate nothing, and every error has its
 * position.
 *
 * Clojure prints much that is not EDN, such as `#:fault{:node "n1"}` or `#"a.*"`, and Jepsen's nemesis may
 * return any of it. So while the brackets still match, an error is not thrown. It is kept in `problem`, and
 * counts only if the caller needs that value.
 */
import { cutAdvice, HistoryError, quoted, type TextPlace } from '../history-error.ts';
import type { HistoryLimits } from '../limits.ts';
import type { LookAlikes } from './edn-look-alikes.ts';
import { atomOf, recordOf, taggedValue, taggedText, type Field } from './edn-values.ts';
import { inSetOrder } from './set-order.ts';

/** Null for a value that is compared with no other, so that it needs no mark. */
type Alikes = LookAlikes | null;

const code = (character: string): number => character.charCodeAt(0);
export const [quote, colon, hash, semicolon, mapStart] = [34, 58, 35, 59, 123];
const [backslash, lineEnd, zero, underscore] = [92, 10, 48, 95];
export const closers: { readonly [opener: string]: string } = { '(': ')', '[': ']', '{': '}', '#{': '}' };

/** All three end a token. */
const [space, opener, closer] = [1, 2, 3];
const classes = new Uint8Array(0x10000);
for (const c of ' ,\t\r\n') classes[code(c)] = space;
for (const c of '([{";') classes[code(c)] = opener;
for (const c of ')]}') classes[code(c)] = closer;
export const isCloser = (next: number): boolean => classes[next] === closer;

const escapes: { readonly [letter: string]: string } = {
  t: '\t',
  r: '\r',
  n: '\n',
  b: '\b',
  f: '\f',
  '\\': '\\',
  '"': '"',
};
/** Integers of up to this many digits are exact in a double. */
const safeDigits = 15;
const keywordsKept = 256;

/** A bracket that is open, for the messages about it. */
export interface Opening extends TextPlace {
  readonly bracket: string;
}

export class EdnParser {
  text = '';
  at = 0;
  line = 1;
  lineStart = 0;
  /** Whether more text may follow. A token at the end is then not known to be whole. */
  mayGoOn = false;
  problem: HistoryError | null = null;
  readonly #nesting: number;
  /** Keywords that were read, by a hash of their text. */
  readonly #keywords = new Array<string>(keywordsKept).fill('');

  constructor({ nesting }: HistoryLimits) {
    this.#nesting = nesting;
  }

  /** Moves past spaces, and past comments unless `stopsAtComment`. @returns the next code; −1 at the end */
  peek(stopsAtComment = false): number {
    const { text } = this;
    for (let { at } = this; at < text.length; at += 1) {
      const next = text.charCodeAt(at);
      if (next === lineEnd) this.#newLine(at);
      else if (next === semicolon && !stopsAtComment)
        at = (text.indexOf('\n', at) + 1 || text.length + 1) - 2;
      else if (classes[next] !== space) {
        this.at = at;
        return next;
      }
    }
    this.at = text.length;
    return -1;
  }

  /** Moves to the next form or closing bracket, past those that `#_` discards. @returns as `peek` */
  next(depth: number, inside: Opening | null): number {
    for (let discards = 0; ;) {
      const next = this.peek();
      if (next === -1 && (inside !== null || discards > 0)) throw this.cut(inside);
      if (next === hash && this.text.charCodeAt(this.at + 1) === underscore) {
        this.at += 2;
        discards += 1;
      } else if (discards === 0) return next;
      else if (isCloser(next)) {
        this.defer('a tag has no value');
        return next;
      } else {
        this.value(depth, inside, null);
        discards -= 1;
      }
    }
  }

  /**
   * Reads the form that begins here.
   * @param depth the number of open brackets
   * @throws HistoryError BAD_EDN, NESTED_TOO_DEEP, CUT_HISTORY
   */
  value(depth: number, inside: Opening | null, alikes: Alikes): unknown {
    const first = this.text.charCodeAt(this.at);
    if (first === colon) {
      const keyword = this.keyword();
      return alikes === null ? keyword : alikes.keyword(keyword);
    }
    if (first === quote) {
      const text = this.#string(inside);
      return alikes === null ? text : alikes.string(text);
    }
    if (first === mapStart) return this.#map(depth, '', alikes);
    if (classes[first] === opener)
      return this.#items(this.open(depth, first === 91 ? '[' : '('), depth, alikes);
    if (first === hash) return this.#marked(depth, inside, alikes);
    if (classes[first] === closer) throw this.bad(`${quoted(this.text[this.at]!)} closes nothing`);
    const small = this.smallInteger();
    if (small !== undefined) return small;
    if (this.text.startsWith('nil', this.at) && classes[this.text.charCodeAt(this.at + 3)]) {
      this.at += 3;
      return null;
    }
    const token = this.token();
    if (token.startsWith('^')) this.defer(`${quoted(token)} is not valid EDN`, token.length);
    return atomOf(token, alikes);
  }

  /** Undefined, and nothing is read, unless digits follow that a double holds exactly. */
  smallInteger(): number | undefined {
    const { text, at: from } = this;
    let at = from;
    let size = 0;
    for (let digit; (digit = text.charCodeAt(at) - zero) >= 0 && digit <= 9; at += 1)
      size = size * 10 + digit;
    const isPlain =
      at > from && at - from <= safeDigits && (at === from + 1 || text.charCodeAt(from) !== zero);
    if (!isPlain || !classes[text.charCodeAt(at)]) return undefined;
    this.at = at;
    return size;
  }

  /** With its colon. Equal keywords are mostly the same string, which V8 compares by its address. */
  keyword(): string {
    const { text, at: from } = this;
    let at = from + 1;
    let sum = 0;
    for (let next; at < text.length && classes[(next = text.charCodeAt(at))] === 0; at += 1)
      sum = (sum * 31 + next) | 0;
    this.#endToken(at);
    if (at === from + 1) this.defer('":" is not valid EDN', 1);
    const slot = sum & (keywordsKept - 1);
    const known = this.#keywords[slot]!;
    let same = known.length === at - from ? 1 : 0;
    while (same > 0 && same < known.length && known.charCodeAt(same) === text.charCodeAt(from + same))
      same += 1;
    if (same === at - from) return known;
    return (this.#keywords[slot] = Object.keys({ [text.slice(from, at)]: 0 })[0]!);
  }

  /** A number, a symbol, a tag or a character. What follows a backslash belongs to it, whatever that is. */
  token(): string {
    const { text, at: from } = this;
    let at = Math.min(text.length, from + (text.charCodeAt(from) === backslash ? 2 : 1));
    if (text.charCodeAt(at - 1) === lineEnd) this.#newLine(at - 1);
    while (at < text.length && classes[text.charCodeAt(at)] === 0) at += 1;
    this.#endToken(at);
    return text.slice(from, at);
  }

  /** Moves past an opening bracket. @param depth the number of those that are open already */
  open(depth: number, bracket: string): Opening {
    if (depth >= this.#nesting) {
      throw new HistoryError(
        'NESTED_TOO_DEEP',
        this.here(),
        `brackets are nested more than ${this.#nesting} deep in one event`,
        'leave out the nested data: values of operations are small',
      );
    }
    this.at += 1;
    return { line: this.line, column: this.at - this.lineStart, bracket };
  }

  /** Moves to the next form, or past the closing bracket. @returns whether it was that bracket */
  closes(opening: Opening, depth: number): boolean {
    if (!isCloser(this.next(depth, opening))) return false;
    const { bracket, line, column } = opening;
    const found = this.text[this.at]!;
    if (found !== (bracket === '[' ? ']' : closers[bracket]))
      throw this.bad(
        `${quoted(found)} closes what ${quoted(bracket)} opened in line ${line}, column ${column}`,
      );
    this.at += 1;
    return true;
  }

  /** For a map that has just closed. */
  lacksValue({ line, column }: Opening): HistoryError {
    return this.bad(`the map that began in line ${line}, column ${column} has a key without a value`, 1);
  }

  here(): TextPlace {
    return { line: this.line, column: this.at - this.lineStart + 1 };
  }

  /** @param back the number of characters since the error began */
  bad(what: string, back = 0): HistoryError {
    const { line, column } = this.here();
    const next =
      'correct that place; a history in EDN consists of maps, one on each line or all in one vector';
    return new HistoryError('BAD_EDN', { line, column: column - back }, what, next);
  }

  defer(what: string, back = 0): void {
    this.problem ??= this.bad(what, back);
  }

  /** @param inside null: outside all brackets */
  cut(
    inside: Opening | null,
    what = inside ? `what ${quoted(inside.bracket)} opened` : 'a tag',
  ): HistoryError {
    const { line, column } = inside ?? this.here();
    return new HistoryError(
      'CUT_HISTORY',
      { line, column },
      `the text ends inside ${what} that began here`,
      cutAdvice,
    );
  }

  #newLine(at: number): void {
    this.line += 1;
    this.lineStart = at + 1;
  }

  #endToken(at: number): void {
    if (at === this.text.length && this.mayGoOn) throw this.cut(null, 'a value');
    this.at = at;
  }

  #string(inside: Opening | null): string {
    const { text } = this;
    const { line, lineStart, at: began } = this;
    let whole = '';
    let from = began + 1;
    for (let at = from; at < text.length; at += 1) {
      const next = text.charCodeAt(at);
      if (next === quote) {
        this.at = at + 1;
        return whole + text.slice(from, at);
      }
      if (next === lineEnd) this.#newLine(at);
      if (next !== backslash) continue;
      const [escape = '', digits] = /^u([\da-fA-F]{4})|^./s.exec(text.slice(at + 1, at + 6)) ?? [];
      const meant = digits === undefined ? escapes[escape] : String.fromCharCode(parseInt(digits, 16));
      this.at = at + 1;
      if (meant === undefined) this.defer(`a string cannot hold the escape ${quoted(`\\${escape}`)}`);
      whole += text.slice(from, at) + (meant ?? '');
      if (meant !== undefined) at += escape.length;
      from = at + 1;
    }
    throw this.cut(inside ?? { line, column: began - lineStart + 1, bracket: '"' }, 'a string');
  }

  #items(opening: Opening, depth: number, alikes: Alikes): unknown[] {
    const items: unknown[] = [];
    while (!this.closes(opening, depth + 1)) items.push(this.value(depth + 1, opening, alikes));
    return items;
  }

  #map(depth: number, tag: string, alikes: Alikes): unknown {
    const opening = this.open(depth, '{');
    const fields = new Map<string, Field>();
    while (!this.closes(opening, depth + 1)) {
      const isKeyword = this.text.charCodeAt(this.at) === colon;
      const key = isKeyword ? this.keyword().slice(1) : this.value(depth + 1, opening, alikes);
      const name = typeof key === 'string' ? key : JSON.stringify(key);
      if (this.closes(opening, depth + 1)) {
        this.problem ??= this.lacksValue(opening);
        break;
      }
      if (fields.has(name)) {
        const what = `the key ${quoted(name)} occurs twice in one map`;
        this.problem ??= new HistoryError('BAD_EVENT', this.here(), what, 'keep one of them');
      }
      const kind = isKeyword ? 'keyword' : typeof key === 'string' ? 'string' : 'value';
      fields.set(name, { kind, value: this.value(depth + 1, opening, alikes) });
    }
    return recordOf(fields, tag, alikes);
  }

  /** A set, or a tagged value. */
  #marked(depth: number, inside: Opening | null, alikes: Alikes): unknown {
    const tag = this.token();
    if (tag === '#' && this.text.charCodeAt(this.at) === mapStart)
      return inSetOrder(this.#items(this.open(depth, '#{'), depth, alikes));
    if (!/^#[A-Za-z]/.test(tag)) this.defer(`${quoted(tag)} is not a supported tag`, tag.length);
    // `##Inf` and `#'name` are whole values. `#:name` stands before a map, and `#` before a pattern.
    if (/^#[#']/.test(tag)) return null;
    // Tags of tags nest as brackets do.
    if (depth > this.#nesting) this.open(depth, '');
    const next = this.next(depth + 1, inside);
    if (next === -1) throw this.cut(null);
    if (next === mapStart && tag !== '#inst') return this.#map(depth, tag, alikes);
    if (next === quote && (tag === '#inst' || tag === '#uuid'))
      return taggedText(tag, this.#string(inside), alikes);
    if (isCloser(next) || tag === '#inst')
      this.defer(isCloser(next) ? 'a tag has no value' : '#inst needs a string');
    return isCloser(next)
      ? null
      : taggedValue(tag, this.value(depth + Number(next === hash), inside, alikes), alikes);
  }
}

/**
 * Reads the first form of a text, which may be followed by anything. Its value is undefined if there is none.
 * @throws HistoryError
 */
export function firstValue(parser: EdnParser, text: string, alikes: LookAlikes): unknown {
  Object.assign(parser, { text, at: 0, line: 1, lineStart: 0, problem: null });
  const value = parser.next(0, null) === -1 ? undefined : parser.value(0, null, alikes);
  if (parser.problem !== null) throw parser.problem;
  return value;
}
