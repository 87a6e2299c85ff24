/**
 * Splits EDN text (github.com/edn-format/edn) into forms, one for each event, while it arrives. It recognises
 * only brackets, strings, comments and tags. `edn-data` then parses the forms. That parser accepts mismatched
 * brackets and drops the odd entry of a map. Here these are errors with a position, and so are excessive
 * depth and length. Some input is rewritten, because the parser would misread it: comments are removed,
 * bracket characters are written by their code, integers beyond the range of a double get an `N`, and
 * decimals that a double cannot hold get `MM`, which makes them symbols.
 *
 * Clojure prints much that is not EDN, such as `#:fault{:node "n1"}` or `#"a.*"`, and Jepsen's nemesis may
 * return any of it. So an error inside an event is not thrown while the brackets still match. It is handed
 * over with the event, and counts only if that part of the event is needed.
 */
import { FlatEvents } from './edn-flat-events.ts';
import { LookAlikes } from './edn-look-alikes.ts';
import { safeDigits, simpleDepthMax } from './edn-simple-values.ts';
import { textOfLongDecimal } from '../exact-numbers.ts';
import { cutAdvice, HistoryError, quoted, type TextPlace } from '../history-error.ts';
import type { SaidEvent } from '../history-event.ts';
import type { HistoryLimits } from '../limits.ts';

/** One form and its position. */
export interface EdnForm {
  readonly text: string;
  readonly place: TextPlace;
  /**
   * If the form is a map: the offset in `text` after its opening brace, and after each key and each value.
   * Otherwise empty.
   */
  readonly bounds: readonly number[];
  /** The first error in each key or value of that map, by its position from 0. */
  readonly errors: ReadonlyMap<number, HistoryError> | null;
}

/** A form, or a usual event, which needs no second pass. */
export type EdnPart = EdnForm | SaidEvent;

/** An open bracket, or the top level: the number of forms in it, and the marks before the next one. */
interface Frame {
  readonly opened: string;
  readonly closer: string;
  readonly place: TextPlace;
  forms: number;
  tagged: boolean;
  discards: number;
}

type Mode = 'between' | 'token' | 'character' | 'string' | 'escape' | 'comment';

const closers: { readonly [opener: string]: string } = { '(': ')', '[': ']', '{': '}' };
/** Whitespace between forms, also for `edn-data`; and the characters that end a token. */
const spaces = ' ,\t\n\r';
const ends = new Uint8Array(128);
for (const c of `${spaces}()[]{}";`) ends[c.charCodeAt(0)] = 1;
const escapes = 'trnbf\\"u';
/** The number of characters of a comment that are reported. */
const commentMax = 200;

export class EdnForms {
  /** For reading the values of the forms, so that they agree with those of usual events. */
  readonly alikes = new LookAlikes();
  readonly #limits: HistoryLimits;
  /** Called with comments between forms, without their semicolons. */
  readonly #onComment: (text: string) => void;
  #text = '';
  #at = 0;
  #line = 1;
  #lineStart = 0;
  #mode: Mode = 'between';
  readonly #top: Frame = frame('', '', { line: 1, column: 1 });
  readonly #stack: Frame[] = [];
  /** The current form: the finished parts, the beginning of the rest, and its position. */
  #pieces: string[] = [];
  #from = -1;
  #length = 0;
  #place: TextPlace = { line: 1, column: 1 };
  #bounds: number[] = [];
  #errors: Map<number, HistoryError> | null = null;
  #tokenFrom = 0;
  /** The bracket around all events, if there is one. */
  #outer: { readonly closer: string; readonly place: TextPlace; closed: boolean } | null = null;
  #forms: EdnPart[] = [];
  readonly #flat = new FlatEvents(this.alikes);
  #any = false;
  /** Otherwise the text is one value, which may be a vector, or a map with strings as keys. */
  #readsEvents = true;

  constructor(limits: HistoryLimits, onComment: (text: string) => void = () => {}) {
    this.#limits = limits;
    this.#onComment = onComment;
  }

  /** @throws HistoryError BAD_EDN, NESTED_TOO_DEEP, EVENT_TOO_LONG */
  push(chunk: string): readonly EdnPart[] {
    this.#text += chunk;
    while (this.#at < this.#text.length) {
      const c = this.#text[this.#at]!;
      if (c !== '{' || !this.#tookFlatEvent()) this.#step(c);
    }
    this.#drop();
    return this.#taken();
  }

  /** The last form, if no bracket ended it. @throws HistoryError CUT_HISTORY, BAD_EDN */
  end(): readonly EdnPart[] {
    if (this.#mode === 'token' || this.#mode === 'character') this.#endToken();
    const inside = this.#stack.at(-1);
    if (this.#mode === 'string' || this.#mode === 'escape') {
      throw this.#cut('a string', inside?.place ?? this.#place);
    }
    if (inside !== undefined) throw this.#cut(`what ${quoted(inside.opened)} opened`, inside.place);
    if (this.#top.tagged || this.#top.discards > 0) throw this.#cut('a tag', this.#place);
    if (this.#outer?.closed === false) throw this.#cut('the vector of events', this.#outer.place);
    return this.#taken();
  }

  /**
   * The first form of a text, which may be followed by anything, and the number of characters up to its end.
   * @returns `null` if the text has no form
   * @throws HistoryError as `push` and `end`
   */
  static first(text: string, limits: HistoryLimits): { form: EdnForm; length: number } | null {
    const scanner = new EdnForms(limits);
    scanner.#readsEvents = false;
    scanner.#text = text;
    while (scanner.#at < text.length && scanner.#forms.length === 0) scanner.#step(text[scanner.#at]!);
    const [form] = scanner.#forms.length > 0 ? scanner.#forms : scanner.end();
    return form !== undefined && 'text' in form ? { form, length: scanner.#at } : null;
  }

  /** Reads a usual event, if one begins here. */
  #tookFlatEvent(): boolean {
    if (this.#mode !== 'between' || this.#from >= 0 || this.#outer?.closed === true) return false;
    // The event's own map is one level more than its values.
    if (this.#limits.nesting < simpleDepthMax + 1) return false;
    const event = this.#flat.read(this.#text, this.#at, this.#here());
    if (event === null || this.#flat.end - this.#at > this.#limits.eventChars) return false;
    this.#any = true;
    this.#at = this.#flat.end;
    this.#forms.push(event);
    return true;
  }

  #taken(): readonly EdnPart[] {
    const forms = this.#forms;
    this.#forms = [];
    return forms;
  }

  #step(c: string): void {
    switch (this.#mode) {
      case 'string':
        return this.#inString();
      case 'escape':
        if (!escapes.includes(c)) this.#defer(`a string cannot hold the escape ${quoted(`\\${c}`)}`);
        this.#mode = 'string';
        this.#advance(c);
        return;
      case 'comment':
        return this.#inComment();
      case 'character':
        this.#firstOfCharacter(c);
        return;
      case 'token':
        return this.#inToken();
      case 'between':
        return this.#between(c);
    }
  }

  /** Strings are the longest parts of an event, so plain text in them is skipped at once. */
  #inString(): void {
    const from = this.#at;
    const text = this.#text;
    let at = from;
    let code = 0;
    while (at < text.length && (code = text.charCodeAt(at)) !== 34 && code !== 92) {
      at += 1;
      if (code === 10) {
        this.#line += 1;
        this.#lineStart = at;
      }
    }
    this.#at = at;
    this.#lengthen();
    if (at === text.length) return;
    this.#mode = code === 34 ? 'between' : 'escape';
    this.#at += 1;
    if (code === 34) this.#formEnded();
  }

  #inToken(): void {
    const text = this.#text;
    let at = this.#at;
    while (at < text.length && ends[text.charCodeAt(at)] !== 1) at += 1;
    this.#at = at;
    this.#lengthen();
    if (at < text.length) this.#endToken();
  }

  #inComment(): void {
    const end = this.#text.indexOf('\n', this.#at);
    const stop = end < 0 ? this.#text.length : end;
    if (this.#from < 0) {
      const text = this.#text.slice(this.#at, Math.min(stop, this.#at + commentMax));
      this.#onComment(text.replace(/^;+/, '').trim());
    } else {
      this.#keep(this.#text.slice(this.#from, this.#at), ' ');
    }
    this.#at = stop;
    if (this.#from >= 0) this.#from = stop;
    if (end >= 0) this.#mode = 'between';
  }

  #between(c: string): void {
    if (spaces.includes(c)) {
      this.#advance(c);
    } else if (c === ';') {
      this.#mode = 'comment';
    } else if (c === ')' || c === ']' || c === '}') {
      this.#close(c);
    } else if (this.#readsEvents && !this.#any && this.#outer === null && (c === '[' || c === '(')) {
      this.#outer = { closer: closers[c]!, place: this.#here(), closed: false };
      this.#advance(c);
    } else {
      this.#begin();
      if (c === '"') this.#beginString();
      else if (c in closers) this.#open(c);
      else if (c === '\\') this.#mode = 'character';
      else this.#mode = 'token';
      this.#tokenFrom = this.#at;
      this.#advance(c);
    }
  }

  /** Begins a form, unless one has begun. */
  #begin(): void {
    if (this.#from >= 0) return;
    if (this.#outer?.closed === true) {
      throw this.#bad('there is more after the end of the vector of events');
    }
    this.#any = true;
    this.#from = this.#at;
    this.#length = 0;
    this.#place = this.#here();
  }

  /** If the first key of an event is a string, the event is JSON. Report that before it fails as EDN. */
  #beginString(): void {
    this.#mode = 'string';
    const [event] = this.#stack;
    if (!this.#readsEvents || event?.opened !== '{' || this.#stack.length > 1) return;
    if (event.forms > 0 || event.discards > 0) return;
    throw new HistoryError(
      'MIXED_FORMATS',
      event.place,
      'this is read as EDN, but here is a JSON event: its first key is a quoted string',
      'use one format in each file; --format json-lines if all of it is JSON',
    );
  }

  #open(c: string): void {
    if (this.#stack.length >= this.#limits.nesting) {
      throw new HistoryError(
        'NESTED_TOO_DEEP',
        this.#here(),
        `brackets are nested more than ${this.#limits.nesting} deep in one event`,
        'leave out the nested data: values of operations are small',
      );
    }
    const opened = this.#text[this.#at - 1] === '#' ? '#{' : c;
    if (opened === '{' && this.#stack.length === 0) this.#bounds = [this.#offset() + 1];
    this.#stack.push(frame(opened, closers[c]!, this.#here()));
  }

  #close(c: string): void {
    const inside = this.#stack.at(-1);
    if (inside === undefined) {
      if (this.#outer?.closed !== false || c !== this.#outer.closer || this.#from >= 0) {
        throw this.#bad(`${quoted(c)} closes nothing`);
      }
      this.#outer.closed = true;
      this.#advance(c);
      return;
    }
    const { opened, place } = inside;
    if (c !== inside.closer) {
      throw this.#bad(
        `${quoted(c)} closes what ${quoted(opened)} opened in line ${place.line}, column ${place.column}`,
      );
    }
    if (inside.tagged || inside.discards > 0) this.#defer('a tag has no value');
    if (opened === '{' && inside.forms % 2 === 1) {
      this.#defer(
        `the map that began in line ${place.line}, column ${place.column} has a key without a value`,
      );
    }
    this.#stack.pop();
    this.#advance(c);
    this.#formEnded();
  }

  /** The first character after a backslash is part of the literal, whatever it is. */
  #firstOfCharacter(c: string): void {
    if (ends[c.charCodeAt(0)] === 1 || c === '#') {
      const code = c.charCodeAt(0).toString(16).padStart(4, '0');
      this.#keep(this.#text.slice(this.#from, this.#at - 1), `\\u${code}`);
      this.#from = this.#at + 1;
    }
    this.#mode = 'token';
    this.#advance(c);
  }

  #endToken(): void {
    const token = this.#text.slice(this.#tokenFrom, this.#at);
    const next = this.#text[this.#at];
    this.#mode = 'between';
    if (token.startsWith('#')) return this.#mark(token, next);
    if (token === ':' || token.startsWith('^'))
      this.#defer(`${quoted(token)} is not valid EDN`, token.length);
    const suffix = suffixOf(token);
    if (suffix !== '') {
      this.#keep(this.#text.slice(this.#from, this.#at), suffix);
      this.#from = this.#at;
    }
    this.#formEnded();
  }

  /** A tag, a set, or `#_`, which drops the next form. */
  #mark(token: string, next: string | undefined): void {
    const inside = this.#stack.at(-1) ?? this.#top;
    if (token === '#' && next === '{') return;
    if (token.startsWith('#_')) {
      // Text that follows without a space is the dropped form.
      inside.discards += 1;
      this.#keep(this.#text.slice(this.#from, this.#tokenFrom), '#_ ');
      this.#from = this.#tokenFrom + 2;
      if (token.length === 2) return;
      this.#tokenFrom += 2;
      return this.#endToken();
    }
    // The parser looks tags up in an object, and would call an inherited method as a function.
    if (!/^#[A-Za-z]/.test(token) || token.slice(1) in {}) {
      this.#defer(`${quoted(token)} is not a supported tag`, token.length);
      // `##Inf` and `#'name` are whole values. `#:name` stands before a map, and `#` before a pattern.
      if (/^#[#']/.test(token)) return this.#formEnded();
    }
    inside.tagged = true;
  }

  #formEnded(): void {
    const inside = this.#stack.at(-1) ?? this.#top;
    inside.tagged = false;
    if (inside.discards > 0) inside.discards -= 1;
    else {
      inside.forms += 1;
      if (this.#stack.length === 1 && inside.opened === '{') this.#bounds.push(this.#offset());
    }
    if (this.#stack.length > 0 || inside.discards > 0) return;
    const dropped = inside.forms === 0;
    inside.forms = 0;
    if (!dropped) {
      const text = this.#pieces.join('') + this.#text.slice(this.#from, this.#at);
      this.#forms.push({ text, place: this.#place, bounds: this.#bounds, errors: this.#errors });
    }
    this.#pieces = [];
    this.#bounds = [];
    this.#errors = null;
    this.#from = -1;
  }

  /** Adds text to the finished parts of the current form. */
  #keep(text: string, more = ''): void {
    this.#pieces.push(text + more);
    this.#length += text.length + more.length;
  }

  /** The length of the current form so far. */
  #offset(): number {
    return this.#length + this.#at - this.#from;
  }

  #advance(c: string): void {
    this.#at += 1;
    if (c === '\n') {
      this.#line += 1;
      this.#lineStart = this.#at;
    }
    if (this.#from >= 0) this.#lengthen();
  }

  #lengthen(): void {
    if (this.#offset() <= this.#limits.eventChars) return;
    throw new HistoryError(
      'EVENT_TOO_LONG',
      this.#place,
      `one event is longer than ${this.#limits.eventChars} characters`,
      'look for a quote or a bracket that is missing; each event is a map of its own',
    );
  }

  /** Forgets finished text, and keeps the current form. */
  #drop(): void {
    // Otherwise a long string would be copied again with each chunk.
    if (this.#mode === 'string') {
      this.#keep(this.#text.slice(this.#from, this.#at));
      this.#from = this.#at;
    }
    const keep = this.#from >= 0 ? this.#from : this.#at;
    if (keep === 0) return;
    this.#text = this.#text.slice(keep);
    this.#at -= keep;
    this.#lineStart -= keep;
    this.#tokenFrom -= keep;
    if (this.#from >= 0) this.#from = 0;
  }

  #here(): TextPlace {
    return { line: this.#line, column: this.#at - this.#lineStart + 1 };
  }

  /** Keeps an error inside an event for the reader of that event. Throws any other at once. */
  #defer(what: string, back = 0): void {
    const [event] = this.#stack;
    if (event?.opened !== '{') throw this.#bad(what, back);
    this.#errors ??= new Map();
    if (!this.#errors.has(event.forms)) this.#errors.set(event.forms, this.#bad(what, back));
  }

  /** @param back the number of characters since the error began */
  #bad(what: string, back = 0): HistoryError {
    const { line, column } = this.#here();
    const next =
      'correct that place; a history in EDN consists of maps, one on each line or all in one vector';
    return new HistoryError('BAD_EDN', { line, column: column - back }, what, next);
  }

  #cut(what: string, place: TextPlace): HistoryError {
    return new HistoryError('CUT_HISTORY', place, `the text ends inside ${what} that began here`, cutAdvice);
  }
}

/** What keeps the parser from rounding a number. */
function suffixOf(token: string): string {
  if (token.length > safeDigits && /^[-+]?\d+$/.test(token)) return 'N';
  return textOfLongDecimal(token) === null ? '' : 'MM';
}

function frame(opened: string, closer: string, place: TextPlace): Frame {
  return { opened, closer, place, forms: 0, tagged: false, discards: 0 };
}
