/**
 * Collects the frames for one connection, and writes them together. Frames are dropped if too much is queued,
 * as a network may.
 */
import type { Socket } from 'node:net';
import { inHeapMax } from '../../byte-pool.ts';
import { limits } from '../../errors.ts';

/** Bytes that may wait to be sent on one connection. */
const queuedBytesMax = 2 * limits.messageBytes;

export class OutQueue {
  readonly #socket: Socket;
  #waiting: Uint8Array[] = [];
  #waitingBytes = 0;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** The bytes that the operating system has not taken yet. */
  get queuedBytes(): number {
    return this.#socket.writableLength + this.#waitingBytes;
  }

  /** Sends a frame with the next `flush`. @returns false if it was dropped */
  send(frame: Uint8Array): boolean {
    if (this.queuedBytes > queuedBytesMax) return false;
    this.#waiting.push(frame);
    this.#waitingBytes += frame.length;
    return true;
  }

  /** Writes a frame ahead of those that wait for `flush`. Their time has not come yet. */
  sendNow(frame: Uint8Array): void {
    if (this.#socket.writable && this.queuedBytes <= queuedBytesMax) this.#socket.write(frame);
  }

  /** Writes all frames at once. They are dropped if the connection is closed. */
  flush(): void {
    if (this.#waiting.length === 0) return;
    const bytes = joined(this.#waiting, this.#waitingBytes);
    this.#waiting = [];
    this.#waitingBytes = 0;
    if (this.#socket.writable) this.#socket.write(bytes);
  }

  hangUp(): void {
    this.#socket.destroy();
  }
}

/** `Buffer.concat` and `write` would give each small frame an ArrayBuffer, which core/byte-pool.ts avoids. */
function joined(frames: readonly Uint8Array[], length: number): Uint8Array {
  if (frames.length === 1 && frames[0] !== undefined && length > inHeapMax) return frames[0];
  const bytes = Buffer.allocUnsafe(length);
  let at = 0;
  for (const frame of frames) {
    bytes.set(frame, at);
    at += frame.length;
  }
  return bytes;
}
