/** The tokens of a text with their positions, and conversions between offsets and lines. */
import { bisector, bisectRight } from 'd3-array';
import jsTokens from 'js-tokens';

export interface Token {
  readonly value: string;
  readonly start: number;
  readonly end: number;
  /** From 0. */
  readonly line: number;
}

const byStart = bisector((token: Token) => token.start);

export class Tokens {
  readonly text: string;
  /** Without comments and white space. */
  readonly all: Token[] = [];
  readonly #lineStarts: readonly number[];

  /** @param file its ending says whether the text may have JSX */
  constructor(text: string, file = '') {
    this.text = text;
    this.#lineStarts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];
    let start = 0;
    for (const { type, value } of file.endsWith('sx') ? jsTokens(text, { jsx: true }) : jsTokens(text)) {
      if (!/Comment$|^WhiteSpace|^LineTerminator/.test(type))
        this.all.push({ value, start, end: start + value.length, line: this.placeOf(start).line });
      start += value.length;
    }
  }

  get lines(): number {
    return this.#lineStarts.length;
  }

  /** The index of the first token that starts at this offset or later. */
  from(offset: number): number {
    return byStart.left(this.all, offset);
  }

  /** Both count from 0. */
  placeOf(offset: number): { readonly line: number; readonly column: number } {
    const line = bisectRight(this.#lineStarts, offset) - 1;
    return { line, column: offset - this.#lineStarts[line]! };
  }

  offsetOf(line: number, column: number): number {
    return (this.#lineStarts[line] ?? this.text.length) + column;
  }

  /** For the index of each opening bracket, that of its closing one. */
  brackets(): ReadonlyMap<number, number> {
    const pairs = new Map<number, number>();
    const open: number[] = [];
    for (const [i, { value }] of this.all.entries())
      if (value === '(' || value === '[' || value === '{') open.push(i);
      else if ((value === ')' || value === ']' || value === '}') && open.length > 0)
        pairs.set(open.pop()!, i);
    return pairs;
  }
}
