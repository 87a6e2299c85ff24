/**
 * Cuts a stream of bytes into frames: length of the rest (u32), CRC32C of what follows (u32), kind, fields.
 * Messages are encoded by core/codec.ts, greetings by handshake.ts, with kinds of their own.
 */
import { getU32 } from '../../bytes.ts';
import { limits } from '../../errors.ts';

const lengthBytes = 4;
/** Length, checksum and kind. */
const frameBytesMin = 9;

/** The reason why a stream is invalid. */
export type FrameProblem = 'a frame of more bytes than a message may have' | 'a frame too short to be one';

const nothing: Uint8Array = new Uint8Array(0);

/** Joins chunks into frames. It holds at most one incomplete frame. */
export class FrameReader {
  /** The largest frame, in bytes. It may change between two frames. */
  limit: number;
  /** Holds the start of the incomplete frame. It grows with what arrives, not with what is announced. */
  #buffer = nothing;
  #held = 0;

  constructor(limit: number = limits.messageBytes) {
    this.limit = limit;
  }

  /** The memory that the incomplete frame takes. */
  get heldBytes(): number {
    return this.#buffer.length;
  }

  /**
   * @param take receives each complete frame, in order; returns false to stop
   * @returns what is wrong with the stream, or null
   */
  push(chunk: Uint8Array, take: (frame: Uint8Array) => boolean): FrameProblem | null {
    const wasEmpty = this.#held === 0;
    const bytes = wasEmpty ? chunk : this.#append(chunk);
    let at = 0;
    while (bytes.length - at >= lengthBytes) {
      const wanted = getU32(bytes, at) + lengthBytes;
      if (wanted > this.limit) return 'a frame of more bytes than a message may have';
      if (wanted < frameBytesMin) return 'a frame too short to be one';
      if (bytes.length - at < wanted) break;
      if (!take(bytes.subarray(at, at + wanted))) return null;
      at += wanted;
    }
    if (wasEmpty || at > 0) {
      // The frames that were taken may be kept, so their buffer is not used again.
      this.#buffer = nothing;
      this.#held = 0;
      if (at < bytes.length) this.#append(bytes.subarray(at));
    }
    return null;
  }

  /** @returns all bytes that are held */
  #append(chunk: Uint8Array): Uint8Array {
    const needed = this.#held + chunk.length;
    if (needed > this.#buffer.length) {
      const larger = Buffer.allocUnsafeSlow(Math.max(needed, Math.min(2 * this.#held, this.limit)));
      larger.set(this.#buffer.subarray(0, this.#held));
      this.#buffer = larger;
    }
    this.#buffer.set(chunk, this.#held);
    this.#held = needed;
    return this.#buffer.subarray(0, needed);
  }
}
