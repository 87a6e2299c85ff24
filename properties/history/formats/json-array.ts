/**
 * Splits one JSON array into its elements while it arrives. It keeps only the current element, so the array
 * may be longer than any string.
 */
import { HistoryError, quoted, type TextPlace } from './history-error.ts';
import { JsonSplitter, type JsonElement } from './json-splitter.ts';
import type { HistoryLimits } from './limits.ts';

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
  readonly #splitter = new JsonSplitter('{}[]', (c) => this.#between(c));

  constructor(limits: HistoryLimits) {
    this.#limits = limits;
  }

  /** @throws HistoryError BAD_JSON, EVENT_TOO_LONG */
  *push(chunk: string): Iterable<JsonElement> {
    for (const element of this.#splitter.push(chunk)) yield this.#withinLimit(element);
    if (this.#splitter.open !== null) this.#withinLimit(this.#splitter.open);
  }

  /** @throws HistoryError CUT_HISTORY */
  end(): Iterable<JsonElement> {
    if (this.#next === 'end') return [];
    const { open, here } = this.#splitter;
    throw new HistoryError(
      'CUT_HISTORY',
      open?.place ?? here,
      `the text ends inside ${open === null ? 'its array' : `this event: ${quoted(open.text)}`}`,
      'end the array with "]" after its last whole event, if the file was cut; or record again',
    );
  }

  #between(c: string): void {
    const next = this.#next;
    if (c === '[' && next === 'array') this.#next = 'first';
    else if (c === ',' && next === 'comma') this.#next = 'element';
    else if (c === ']' && (next === 'first' || next === 'comma')) this.#next = 'end';
    else if (c === '{' && (next === 'first' || next === 'element')) this.#next = 'comma';
    else {
      const what = `there is ${quoted(c)} in place of ${expected[next]}`;
      throw new HistoryError('BAD_JSON', this.#splitter.here, what, 'write one array of events in each file');
    }
  }

  #withinLimit(element: JsonElement): JsonElement {
    const { eventChars } = this.#limits;
    if (element.text.length <= eventChars) return element;
    const what = `the event is longer than ${eventChars} characters`;
    throw new HistoryError('EVENT_TOO_LONG', element.place, what, 'check whether it lacks a closing bracket');
  }
}

/** The place in the file of an element's character, counted from 1. */
export function placeIn({ text, place }: JsonElement, position: number): TextPlace {
  const lines = text.slice(0, position - 1).split('\n');
  const column = lines.length === 1 ? place.column + position - 1 : lines.at(-1)!.length + 1;
  return { line: place.line + lines.length - 1, column };
}
