/**
 * Finds the JSON objects in a stream of bytes, whatever stands between them: line breaks, lengths as text or
 * as bytes, or nothing. So the framing of a protocol need not be known.
 */
import { joined } from './bytes.ts';

const OPEN = 0x7b;
const CLOSE = 0x7d;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const SPACE = 0x20;
const whiteSpace = [0x09, 0x0a, 0x0d, SPACE];

export interface FoundObject {
  readonly data: Uint8Array;
  /** The position of its end in the latest chunk. */
  readonly to: number;
}

export class JsonObjects {
  /** The earlier chunks of the object that is open. */
  #pieces: Uint8Array[] = [];
  #depth = 0;
  #state: 'first key' | 'between' | 'string' | 'escape' = 'between';

  get isWithinObject(): boolean {
    return this.#depth > 0;
  }

  read(chunk: Uint8Array): FoundObject[] {
    const found: FoundObject[] = [];
    let from = 0;
    for (let at = 0; at < chunk.length; at += 1) {
      const byte = chunk[at]!;
      if (this.#depth > 0 && !this.#fits(byte)) this.#depth = 0;
      if (this.#depth > 0) {
        this.#take(byte);
        if (this.#depth === 0)
          found.push({ data: joined([...this.#pieces, chunk.subarray(from, at + 1)]), to: at + 1 });
      } else if (byte === OPEN) {
        this.#pieces = [];
        this.#depth = 1;
        this.#state = 'first key';
        from = at;
      }
    }
    if (this.#depth > 0) this.#pieces.push(chunk.subarray(from));
    return found;
  }

  /** A length of 123 looks like `{`. Then a byte soon follows that JSON does not allow. */
  #fits(byte: number): boolean {
    if (byte <= SPACE) return whiteSpace.includes(byte);
    return this.#state !== 'first key' || byte === QUOTE;
  }

  #take(byte: number): void {
    if (this.#state === 'escape') this.#state = 'string';
    else if (this.#state === 'string') {
      if (byte === BACKSLASH) this.#state = 'escape';
      if (byte === QUOTE) this.#state = 'between';
    } else if (byte === QUOTE) this.#state = 'string';
    else if (byte === OPEN) this.#depth += 1;
    else if (byte === CLOSE) this.#depth -= 1;
  }
}
