/**
 * Splits one JSON array into its elements while it arrives. It keeps only the current element, so the array
 * may be longer than any string.
 */
import { HistoryError, quoted, type TextPlace } from './history-error.ts';
import type { HistoryLimits } from './limits.ts';

/** The text of an element, and where it begins. */
export interface JsonElement {
  readonly text: string;
  readonly place: TextPlace;
}

/** These words name the tokens that may come next between the elements. */
const expected = {
  array: '"["',
  first: 'an event in braces, or "]"',
  element: 'an event in braces',
  comma: '"," or "]"',
  end: 'the end of the text',
} as const;

export class JsonArray {
  readonly #limits: HistoryLimits;
  #next: keyof typeof expected = 'array';
  #line = 1;
  #column = 0;
  /** The beginning of the current element, and its text from earlier chunks. */
  #place: TextPlace = { line: 1, column: 1 };
  #text = '';
  /** Open brackets of the current element; 0: between elements. */
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  constructor(limits: HistoryLimits) {
    this.#limits = limits;
  }

  /** @throws HistoryError BAD_JSON, EVENT_TOO_LONG */
  *push(chunk: string): Iterable<JsonElement> {
    let from = 0;
    for (let at = 0; at < chunk.length; at += 1) {
      const c = chunk[at]!;
      this.#column += 1;
      if (this.#depth === 0) {
        this.#between(c);
        from = at;
      } else if (this.#closes(c)) {
        this.#add(chunk.slice(from, at + 1));
        yield { text: this.#text, place: this.#place };
        this.#text = '';
      }
      if (c !== '\n') continue;
      this.#line += 1;
      this.#column = 0;
    }
    if (this.#depth > 0) this.#add(chunk.slice(from));
  }

  /** @throws HistoryError CUT_HISTORY */
  end(): Iterable<JsonElement> {
    if (this.#next === 'end') return [];
    const isInEvent = this.#depth > 0;
    throw new HistoryError(
      'CUT_HISTORY',
      isInEvent ? this.#place : this.#here(),
      `the text ends inside ${isInEvent ? `this event: ${quoted(this.#text)}` : 'its array'}`,
      'end the array with "]" after its last whole event, if the file was cut; or record again',
    );
  }

  #between(c: string): void {
    if (' \t\r\n'.includes(c)) return;
    const next = this.#next;
    if (c === '[' && next === 'array') this.#next = 'first';
    else if (c === ',' && next === 'comma') this.#next = 'element';
    else if (c === ']' && (next === 'first' || next === 'comma')) this.#next = 'end';
    else if (c === '{' && (next === 'first' || next === 'element')) {
      this.#next = 'comma';
      this.#place = this.#here();
      this.#depth = 1;
    } else {
      const what = `there is ${quoted(c)} in place of ${expected[next]}`;
      throw new HistoryError('BAD_JSON', this.#here(), what, 'write one array of events in each file');
    }
  }

  /** Follows strings and brackets. `JSON.parse` checks the rest. */
  #closes(c: string): boolean {
    if (this.#isEscaped) this.#isEscaped = false;
    else if (c === '"') this.#isInString = !this.#isInString;
    else if (this.#isInString) this.#isEscaped = c === '\\';
    else if (c === '{' || c === '[') this.#depth += 1;
    else if (c === '}' || c === ']') this.#depth -= 1;
    return this.#depth === 0;
  }

  #add(text: string): void {
    this.#text += text;
    const { eventChars } = this.#limits;
    if (this.#text.length <= eventChars) return;
    const what = `the event is longer than ${eventChars} characters`;
    throw new HistoryError('EVENT_TOO_LONG', this.#place, what, 'check whether it lacks a closing bracket');
  }

  #here(): TextPlace {
    return { line: this.#line, column: Math.max(1, this.#column) };
  }
}

/** The place in the file of an element's character, counted from 1. */
export function placeIn({ text, place }: JsonElement, position: number): TextPlace {
  const lines = text.slice(0, position - 1).split('\n');
  const column = lines.length === 1 ? place.column + position - 1 : lines.at(-1)!.length + 1;
  return { line: place.line + lines.length - 1, column };
}
