/**
 * Cuts a stream of bytes into frames: length of the rest (u32), CRC32C of what follows (u32), kind, fields.
 * Messages are encoded by core/codec.ts, greetings by handshake.ts, with kinds of their own.
 */
import { getU32 } from '../bytes.ts';
import { limits } from '../errors.ts';

const lengthBytes = 4;
/** Length, checksum and kind. */
const frameBytesMin = 9;

/** The reason why a stream is invalid. */
export type FrameProblem = 'a frame of more bytes than a message may have' | 'a frame too short to be one';

/** Joins chunks into frames. It holds at most one incomplete frame. */
export class FrameReader {
  #chunks: Uint8Array[] = [];
  #held = 0;
  /** Length of the frame that is arriving, with the length field; 0 if not known yet. */
  #wanted = 0;

  /**
   * @param take receives each complete frame, in order; returns false to stop
   * @returns what is wrong with the stream, or null
   */
  push(chunk: Uint8Array, take: (frame: Uint8Array) => boolean): FrameProblem | null {
    this.#chunks.push(chunk);
    this.#held += chunk.length;
    for (;;) {
      if (this.#held < lengthBytes) return null;
      if (this.#wanted === 0) {
        this.#wanted = getU32(this.#front(lengthBytes), 0) + lengthBytes;
        if (this.#wanted > limits.messageBytes) return 'a frame of more bytes than a message may have';
        if (this.#wanted < frameBytesMin) return 'a frame too short to be one';
      }
      if (this.#held < this.#wanted) return null;
      const joined = this.#front(this.#wanted);
      const frame = joined.subarray(0, this.#wanted);
      this.#held -= this.#wanted;
      this.#chunks[0] = joined.subarray(this.#wanted);
      if (this.#chunks[0].length === 0) this.#chunks.shift();
      this.#wanted = 0;
      if (!take(frame)) return null;
    }
  }

  /** The first chunk, with at least `bytes` bytes. Chunks are joined only if a frame crosses them. */
  #front(bytes: number): Uint8Array {
    const first = this.#chunks[0] as Uint8Array;
    if (first.length >= bytes) return first;
    const joined = Buffer.concat(this.#chunks);
    this.#chunks = [joined];
    return joined;
  }
}
