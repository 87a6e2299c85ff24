/**
 * Splits a text into JSON objects while it arrives. It keeps only the current object, so the text may be
 * longer than any string. It follows only strings and brackets, because `JSON.parse` checks the rest.
 */
import type { TextPlace } from './history-error.ts';

/** The text of an object, and where it begins. */
export interface JsonElement {
  readonly text: string;
  readonly place: TextPlace;
}

export class JsonSplitter {
  /** The object that the chunks so far have begun and not ended. */
  open: JsonElement | null = null;
  readonly #brackets: '{}' | '{}[]';
  readonly #between: (c: string) => void;
  #line = 1;
  #column = 0;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  /**
   * @param brackets those that count. The choice decides only where a malformed object ends
   * @param between gets each `{` that begins an object, and all else outside of them but white space. It
   *   throws if the format does not allow that character there
   */
  constructor(brackets: '{}' | '{}[]', between: (c: string) => void) {
    this.#brackets = brackets;
    this.#between = between;
  }

  /** The place of the last character. */
  get here(): TextPlace {
    return { line: this.#line, column: Math.max(1, this.#column) };
  }

  *push(chunk: string): Iterable<JsonElement> {
    for (let at = 0; at < chunk.length;) {
      const from = at;
      if (this.open === null) {
        const c = chunk[at++]!;
        this.#count(c);
        if (!' \t\r\n'.includes(c)) this.#between(c);
        if (c !== '{') continue;
        this.open = { text: '', place: this.here };
        this.#depth = 1;
      }
      at = this.#endOfObject(chunk, at);
      const element = { text: this.open.text + chunk.slice(from, at), place: this.open.place };
      this.open = this.#depth > 0 ? element : null;
      if (this.open === null) yield element;
    }
  }

  /** The position after the open object, or the end of the chunk. */
  #endOfObject(chunk: string, from: number): number {
    const countsLists = this.#brackets === '{}[]';
    let at = from;
    while (at < chunk.length && this.#depth > 0) {
      const c = chunk[at++]!;
      this.#count(c);
      if (this.#isEscaped) this.#isEscaped = false;
      else if (c === '"') this.#isInString = !this.#isInString;
      else if (this.#isInString) this.#isEscaped = c === '\\';
      else if (c === '{' || (c === '[' && countsLists)) this.#depth += 1;
      else if (c === '}' || (c === ']' && countsLists)) this.#depth -= 1;
    }
    return at;
  }

  #count(c: string): void {
    this.#column = c === '\n' ? 0 : this.#column + 1;
    if (c === '\n') this.#line += 1;
  }
}
