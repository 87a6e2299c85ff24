/** Reads the answers of a Redis server. */

export interface Failure {
  readonly error: string;
}
export type Answer = string | number | null | Failure | readonly Answer[];

export class Replies {
  #text = '';

  /** @param text bytes, one character each */
  add(text: string): void {
    this.#text += text;
  }

  /** The next answer; undefined: it is not complete yet. */
  next(): Answer | undefined {
    const read = readAt(this.#text, 0);
    if (read === null) return undefined;
    this.#text = this.#text.slice(read.end);
    return read.value;
  }
}

function readAt(text: string, at: number): { readonly value: Answer; readonly end: number } | null {
  const lineEnd = text.indexOf('\r\n', at);
  if (lineEnd < 0) return null;
  const line = text.slice(at + 1, lineEnd);
  const end = lineEnd + 2;
  switch (text[at]) {
    case '-':
      return { value: { error: line }, end };
    case ':':
      return { value: Number(line), end };
    case '$': {
      const length = Number(line);
      if (length < 0) return { value: null, end };
      return end + length + 2 > text.length
        ? null
        : { value: text.slice(end, end + length), end: end + length + 2 };
    }
    case '*': {
      const values: Answer[] = [];
      let next = end;
      for (let i = 0; i < Number(line); i += 1) {
        const read = readAt(text, next);
        if (read === null) return null;
        values.push(read.value);
        next = read.end;
      }
      return { value: Number(line) < 0 ? null : values, end: next };
    }
    default:
      return { value: line, end };
  }
}
