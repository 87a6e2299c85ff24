/**
 * Gives the processes of a server heaps at different addresses, so that a switch between them copies no heap.
 * Several servers in one thread use the same addresses, or these would depend on earlier runs. So a chunk is
 * copied out when a process of another server needs its place.
 */
import type { Copies } from './copies.ts';

export const CHUNK_BYTES = 1 << 18;

export interface Chunk {
  readonly index: number;
  /** A copy of the content, while another chunk is in this place. */
  saved: Uint8Array | null;
}

interface Growing {
  readonly memory: Uint8Array;
  growTo(bytes: number): boolean;
}

export class Heaps {
  readonly #module: Growing;
  readonly #from: number;
  readonly #copies: Copies;
  /** By index. */
  readonly #inPlace: (Chunk | undefined)[] = [];

  /** @param from the address of the first chunk */
  constructor(module: Growing, from: number, copies: Copies) {
    this.#module = module;
    this.#from = from;
    this.#copies = copies;
  }

  addressOf(index: number): number {
    return this.#from + index * CHUNK_BYTES;
  }

  /**
   * @param taken the indexes that the processes of this server have
   * @returns chunks in a row, filled with zeros; null: the memory is full
   */
  allocate(bytes: number, taken: Set<number>): Chunk[] | null {
    const count = Math.ceil(bytes / CHUNK_BYTES);
    let first = 0;
    for (let index = 0; index < first + count; index += 1) if (taken.has(index)) first = index + 1;
    if (!this.#module.growTo(this.addressOf(first + count))) return null;
    const chunks = Array.from({ length: count }, (_, i): Chunk => ({ index: first + i, saved: null }));
    for (const { index } of chunks) taken.add(index);
    this.putInPlace(chunks);
    return chunks;
  }

  putInPlace(chunks: readonly Chunk[]): void {
    for (const chunk of chunks) {
      const other = this.#inPlace[chunk.index];
      if (other === chunk) continue;
      const place = this.#module.memory.subarray(
        this.addressOf(chunk.index),
        this.addressOf(chunk.index + 1),
      );
      if (other !== undefined) other.saved = this.#copies.of(place);
      if (chunk.saved === null) place.fill(0);
      else place.set(chunk.saved);
      this.#dropCopy(chunk);
      this.#inPlace[chunk.index] = chunk;
    }
  }

  free(chunks: readonly Chunk[], taken: Set<number>): void {
    for (const chunk of chunks) {
      taken.delete(chunk.index);
      this.#dropCopy(chunk);
      if (this.#inPlace[chunk.index] === chunk) this.#inPlace[chunk.index] = undefined;
    }
  }

  #dropCopy(chunk: Chunk): void {
    if (chunk.saved !== null) this.#copies.free(chunk.saved);
    chunk.saved = null;
  }
}
