/**
 * Splits a history in EDN into its events while its text arrives. Of each event it keeps the entries that a
 * checker needs. The others often hold what is not EDN, such as a Java object in `:exception`.
 */
import { HistoryError, quoted, type TextPlace } from '../history-error.ts';
import type { HistoryLimits } from '../limits.ts';
import { LookAlikes } from './edn-look-alikes.ts';
import { closers, colon, EdnParser, hash, isCloser, mapStart, quote, semicolon } from './edn-parser.ts';
import type { Opening } from './edn-parser.ts';

/** The needed entries of an event, by the names of their keywords. A missing one is undefined. */
export class EdnEvent {
  process: unknown;
  type: unknown;
  f: unknown;
  value: unknown;
  key: unknown;
  op: unknown;
  answer: unknown;
  time: unknown;
  index: unknown;
  also: unknown;
  /** Whether it has an `:error` or an `:exception`. */
  hasError = false;
  /** The first error in a needed entry. The value of an unknown outcome is not needed, so it has its own. */
  problem: HistoryError | null = null;
  problemOfValue: HistoryError | null = null;
  /** The text around the event, and where the event and its value stand in that. */
  source = '';
  from = 0;
  to = 0;
  valueFrom = 0;
  valueTo = 0;
  place: TextPlace = { line: 1, column: 1 };
}

/** The number of characters of a comment that are reported. */
const commentMax = 200;
/**
 * An event that a chunk has cut is read again from its beginning. Beyond this length, only when it has
 * doubled.
 */
const retriedMax = 1 << 16;

export class EdnForms {
  readonly #alikes = new LookAlikes();
  readonly #parser: EdnParser;
  readonly #eventChars: number;
  /** Called with comments between events, without their semicolons. */
  readonly #onComment: (text: string) => void;
  /** The bracket around all events, if there is one. */
  #outer: Opening | null = null;
  #state: 'first' | 'events' | 'closed' = 'first';
  #retryLength = 0;

  constructor(limits: HistoryLimits, onComment: (text: string) => void) {
    this.#parser = new EdnParser(limits);
    this.#eventChars = limits.eventChars;
    this.#onComment = onComment;
  }

  /** @throws HistoryError BAD_EDN, MIXED_FORMATS, NESTED_TOO_DEEP, EVENT_TOO_LONG */
  push(chunk: string): readonly EdnEvent[] {
    this.#parser.text += chunk;
    return this.#parser.text.length < this.#retryLength ? [] : this.#events(true);
  }

  /** @throws HistoryError as `push`, and CUT_HISTORY */
  end(): readonly EdnEvent[] {
    const events = this.#events(false);
    if (this.#outer !== null && this.#state !== 'closed')
      throw this.#parser.cut(this.#outer, 'the vector of events');
    return events;
  }

  #events(mayGoOn: boolean): readonly EdnEvent[] {
    const parser = this.#parser;
    const events: EdnEvent[] = [];
    parser.mayGoOn = mayGoOn;
    while (this.#comesForm()) {
      const { at, line, lineStart } = parser;
      const place = parser.here();
      try {
        const event = this.#event(place);
        this.#limit(parser.at - at, place);
        if (event !== null) events.push(event);
      } catch (error) {
        if (!(error instanceof HistoryError) || error.code !== 'CUT_HISTORY') throw error;
        this.#limit(parser.text.length - at, place);
        if (!mayGoOn) throw error;
        Object.assign(parser, { at, line, lineStart });
        break;
      }
    }
    parser.text = parser.text.slice(parser.at);
    parser.lineStart -= parser.at;
    parser.at = 0;
    const { length } = parser.text;
    this.#retryLength = length < retriedMax ? 0 : Math.min(2 * length, this.#eventChars + 1);
    return events;
  }

  /** Moves past comments and the brackets around all events. */
  #comesForm(): boolean {
    const parser = this.#parser;
    for (let next; (next = parser.peek(true)) !== -1;) {
      const { text, at } = parser;
      if (next === semicolon) {
        const end = text.indexOf('\n', at);
        if (end < 0 && parser.mayGoOn) {
          parser.text = text.slice(0, at + commentMax);
          return false;
        }
        parser.at = end < 0 ? text.length : end;
        this.#onComment(
          text
            .slice(at, Math.min(parser.at, at + commentMax))
            .replace(/^;+/, '')
            .trim(),
        );
      } else if (isCloser(next)) {
        if (this.#state === 'closed' || text[at] !== closers[this.#outer?.bracket ?? ''])
          throw parser.bad(`${quoted(text[at]!)} closes nothing`);
        this.#state = 'closed';
        parser.at += 1;
      } else if (this.#state === 'closed') {
        throw parser.bad('there is more after the end of the vector of events');
      } else {
        const isOuter = this.#state === 'first' && '[('.includes(text[at]!);
        this.#state = 'events';
        if (!isOuter) return true;
        this.#outer = parser.open(-1, text[at]!);
      }
    }
    return false;
  }

  /** Null if `#_` discards it. The map may have a tag, such as `#jepsen.history.Op`. */
  #event(place: TextPlace): EdnEvent | null {
    const parser = this.#parser;
    const event = new EdnEvent();
    const { text, at: from } = parser;
    parser.problem = null;
    if (text.startsWith('#_', from)) {
      parser.at += 2;
      if (parser.next(0, null) === -1) throw parser.cut(null);
      parser.value(0, null, null);
      return null;
    }
    while (parser.peek() === hash && /[A-Za-z]/.test(text[parser.at + 1] ?? '')) parser.token();
    const first = parser.next(0, null);
    if (first === -1) throw parser.cut({ ...place, bracket: '' }, 'a tag');
    if (first === mapStart) this.#entries(event, parser.open(0, '{'), place);
    else {
      parser.value(0, null, null);
      if (parser.problem !== null) throw parser.problem;
      const what = `an event is a map such as {:process 0, :type :invoke, :f :read, :value nil}; this is ${quoted(text.slice(from, parser.at))}`;
      const next = 'write each event as such a map, and begin other lines with a semicolon';
      event.problem = new HistoryError('BAD_EVENT', place, what, next);
    }
    event.source = text;
    event.from = from;
    event.to = parser.at;
    event.place = place;
    return event;
  }

  #entries(event: EdnEvent, opening: Opening, place: TextPlace): void {
    const parser = this.#parser;
    let isPaired = true;
    for (let isFirst = true; !parser.closes(opening, 1); isFirst = false) {
      const from = parser.at;
      const first = parser.text.charCodeAt(from);
      if (first === quote && isFirst) throw notEdn(opening);
      // A value such as `#<Thread main 1>` has several parts. The nemesis may have one, so the next keyword
      // counts.
      const key = first === colon ? parser.keyword() : parser.value(1, opening, null);
      event.problem ??= parser.problem;
      parser.problem = null;
      if (first !== colon) {
        const what = `keys of an event are keywords; got ${quoted(parser.text.slice(from, parser.at))}`;
        event.problem ??= new HistoryError(
          'BAD_EVENT',
          place,
          what,
          'write them as :process, :type, :f, :value, :time',
        );
        isPaired = !isPaired;
      } else if (parser.closes(opening, 1)) {
        isPaired = !isPaired;
        break;
      } else this.#entry(event, key as string, opening, place);
    }
    event.problem = isPaired ? (event.problem ?? parser.problem) : parser.lacksValue(opening);
  }

  #entry(event: EdnEvent, key: string, opening: Opening, place: TextPlace): void {
    const parser = this.#parser;
    let before: unknown;
    // The process, the type and the name are no values, and each may be a keyword or a string.
    if (key === ':process') {
      before = event.process;
      event.process = parser.value(1, opening, null);
    } else if (key === ':type') {
      before = event.type;
      event.type = parser.value(1, opening, null);
    } else if (key === ':f') {
      before = event.f;
      event.f = parser.value(1, opening, null);
    } else if (key === ':index') {
      before = event.index;
      event.index = parser.value(1, opening, null);
    } else if (key === ':time') {
      before = event.time;
      event.time = this.#time(opening);
    } else if (key === ':value') {
      const isNeeded = event.type !== ':info';
      event.valueFrom = parser.at;
      before = event.value;
      event.value = parser.value(1, opening, isNeeded ? this.#alikes : null);
      event.valueTo = parser.at;
    } else if (key === ':key' || key === ':op' || key === ':answer' || key === ':also') {
      const name = key.slice(1) as 'key' | 'op' | 'answer' | 'also';
      before = event[name];
      event[name] = parser.value(1, opening, this.#alikes);
    } else {
      const isNil = parser.value(1, opening, null) === null && parser.problem === null;
      if (!isNil && (key === ':error' || key === ':exception')) event.hasError = true;
      parser.problem = null;
    }
    if (before !== undefined)
      parser.problem = new HistoryError(
        'BAD_EVENT',
        place,
        `${key} occurs twice in one event`,
        'keep one of them',
      );
    if (parser.problem !== null) event[key === ':value' ? 'problemOfValue' : 'problem'] ??= parser.problem;
    parser.problem = null;
  }

  /** Nanoseconds since 1970 exceed a double's precision, but need not be exact. */
  #time(opening: Opening): unknown {
    const parser = this.#parser;
    const from = parser.at;
    const time = parser.value(1, opening, null);
    const isLong =
      typeof time === 'string' && /^[-+]?\d[\d.eE+-]*[NM]?$/.test(parser.text.slice(from, parser.at));
    return isLong && !time.startsWith("'") ? Number.parseFloat(time) : time;
  }

  #limit(length: number, place: TextPlace): void {
    if (length <= this.#eventChars) return;
    throw new HistoryError(
      'EVENT_TOO_LONG',
      place,
      `one event is longer than ${this.#eventChars} characters`,
      'look for a quote or a bracket that is missing; each event is a map of its own',
    );
  }
}

function notEdn({ line, column }: Opening): HistoryError {
  return new HistoryError(
    'MIXED_FORMATS',
    { line, column },
    'this is read as EDN, but here is a JSON event: its first key is a quoted string',
    'use one format in each file; --format json-lines if all of it is JSON',
  );
}
