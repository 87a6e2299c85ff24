/** Reads and writes the numbers, names and lists of WebAssembly's binary format. */

export class Reader {
  readonly bytes: Uint8Array;
  at: number;

  constructor(bytes: Uint8Array, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  byte(): number {
    return this.bytes[this.at++]!;
  }

  /** An unsigned number. It also skips a signed one. */
  number(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.bytes[this.at++]!;
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  }

  /** Bytes that follow their length. */
  sized(): Uint8Array {
    const length = this.number();
    return this.bytes.subarray(this.at, (this.at += length));
  }

  name(): string {
    return String.fromCharCode(...this.sized());
  }

  list<T>(item: () => T): T[] {
    return Array.from({ length: this.number() }, item);
  }
}

export class Writer {
  length = 0;
  #bytes: Uint8Array;

  constructor(capacity = 256) {
    this.#bytes = new Uint8Array(capacity);
  }

  /** Valid until the next change. */
  get written(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }

  byte(value: number): this {
    this.#reserve(1);
    this.#bytes[this.length++] = value;
    return this;
  }

  bytes(values: ArrayLike<number>): this {
    this.#reserve(values.length);
    this.#bytes.set(values, this.length);
    this.length += values.length;
    return this;
  }

  /** As `bytes`, without a view for each of millions of short pieces. */
  copy(source: Uint8Array, from: number, to: number): this {
    this.#reserve(to - from);
    const bytes = this.#bytes;
    let { length } = this;
    for (let at = from; at < to; at += 1) bytes[length++] = source[at]!;
    this.length = length;
    return this;
  }

  number(value: number): this {
    let rest = value;
    for (; rest >= 0x80; rest >>>= 7) this.byte((rest & 0x7f) | 0x80);
    return this.byte(rest);
  }

  signed(value: number): this {
    let rest = value;
    for (; rest >= 0x40 || rest < -0x40; rest >>= 7) this.byte((rest & 0x7f) | 0x80);
    return this.byte(rest & 0x7f);
  }

  /** An instruction with one index. */
  op(code: number, index: number): this {
    return this.byte(code).number(index);
  }

  sized(values: ArrayLike<number>): this {
    return this.number(values.length).bytes(values);
  }

  name(text: string): this {
    return this.sized(Buffer.from(text));
  }

  list<T>(items: readonly T[], write: (item: T, index: number) => unknown): this {
    this.number(items.length);
    items.forEach(write);
    return this;
  }

  #reserve(more: number): void {
    if (this.length + more <= this.#bytes.length) return;
    const larger = new Uint8Array(2 * (this.length + more));
    larger.set(this.written);
    this.#bytes = larger;
  }
}

/** Makes no copy. */
export function asBuffer({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}
