/** Memory for the saved states of backends. It is reused, because to allocate it costs more than to copy. */

/** Sizes are rounded up to this, so that a copy keeps its memory while a heap grows a little. */
const STEP_BYTES = 1 << 18;
/** A world that ends frees all its saved states at once. The next one may need few of them. */
const SPARE_BYTES_MAX = 1 << 26;

export class Copies {
  /** By size. */
  readonly #spare = new Map<number, ArrayBufferLike[]>();
  #spareBytes = 0;
  /** A time limit may stop a run between any two steps. What is freed twice must not be given twice. */
  readonly #given = new WeakSet<ArrayBufferLike>();

  /** @returns the parts in a row */
  of(...parts: readonly Uint8Array[]): Uint8Array {
    const length = parts.reduce((sum, part) => sum + part.length, 0);
    const size = Math.ceil(length / STEP_BYTES) * STEP_BYTES;
    const spare = this.#spare.get(size)?.pop();
    if (spare !== undefined) this.#spareBytes -= size;
    const copy = new Uint8Array(spare ?? new ArrayBuffer(size), 0, length);
    let at = 0;
    for (const part of parts) {
      copy.set(part, at);
      at += part.length;
    }
    this.#given.add(copy.buffer);
    return copy;
  }

  /** @param copy a result of `of` that nobody will read again */
  free({ buffer }: Uint8Array): void {
    const size = buffer.byteLength;
    if (!this.#given.delete(buffer) || this.#spareBytes + size > SPARE_BYTES_MAX) return;
    this.#spareBytes += size;
    const spare = this.#spare.get(size);
    if (spare === undefined) this.#spare.set(size, [buffer]);
    else spare.push(buffer);
  }
}
