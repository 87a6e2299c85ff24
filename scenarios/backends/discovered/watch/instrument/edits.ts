/** Applies insertions and replacements to source code without shifting its line numbers. */

interface Range {
  readonly start: number;
  readonly end: number;
}
interface Edit extends Range {
  readonly text: string;
  /** At one position, inner ends come first, and then outer beginnings. */
  readonly rank: number;
}

/** Changes of an outer node must be added before those of the nodes in it. */
export class Edits {
  readonly #text: string;
  readonly #edits: Edit[] = [];

  constructor(text: string) {
    this.#text = text;
  }

  insert(at: number, text: string): void {
    this.#edits.push({ start: at, end: at, text, rank: this.#edits.length + 1 });
  }

  wrap({ start, end }: Range, before: string, after: string): void {
    this.insert(start, before);
    this.#edits.push({ start: end, end, text: after, rank: -this.#edits.length });
  }

  replace({ start, end }: Range, text: string): void {
    const breaks = this.#text.slice(start, end).replace(/[^\n]/g, '');
    this.#edits.push({ start, end, text: text + breaks, rank: this.#edits.length + 1 });
  }

  result(): string {
    let result = '';
    let at = 0;
    for (const { start, end, text } of this.#edits.toSorted((a, b) => a.start - b.start || a.rank - b.rank)) {
      result += this.#text.slice(at, start) + text;
      at = end;
    }
    return result + this.#text.slice(at);
  }
}
