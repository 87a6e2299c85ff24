/**
 * Copies commands and frames into shared blocks, as Node does for small Buffers. A large snapshot starts a
 * full garbage collection, and V8 then marks for milliseconds at each new ArrayBuffer. With one of those for
 * each message, a turn of the event loop would outlast an election timeout.
 */
import { noBytes } from './bytes.ts';
import type { ByteWriter } from './bytes.ts';

/** V8 keeps this many bytes inside its heap, without an ArrayBuffer. */
export const inHeapMax = 64;
const blockBytes = 32 * 1_024;
const pooledMax = blockBytes / 8;

/** A block lives as long as any of its copies, so one pool serves copies that die in about their order. */
export class BytePool {
  #block = noBytes;
  #used = 0;

  /** A copy of what was written. */
  copyOf(writer: ByteWriter): Uint8Array {
    const { length } = writer;
    if (length <= inHeapMax || length > pooledMax) return writer.finish();
    if (this.#used + length > this.#block.length) {
      this.#block = new Uint8Array(blockBytes);
      this.#used = 0;
    }
    const start = this.#used;
    this.#used += length;
    this.#block.set(writer.buffer.subarray(0, length), start);
    return this.#block.subarray(start, this.#used);
  }
}
