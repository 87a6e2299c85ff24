/**
 * Collects the frames for one connection, and writes them together. Frames are dropped if too much is queued,
 * as a network may.
 */
import type { Socket } from 'node:net';
import { limits } from '../errors.ts';

/** Bytes that may wait to be sent on one connection. */
const queuedBytesMax = 2 * limits.messageBytes;

export class OutQueue {
  readonly #socket: Socket;
  #waiting: Uint8Array[] = [];

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** Sends a frame with the next `flush`. @returns false if it was dropped */
  send(frame: Uint8Array): boolean {
    if (this.#socket.writableLength > queuedBytesMax) return false;
    this.#waiting.push(frame);
    return true;
  }

  /** Writes all frames at once. They are dropped if the connection is closed. */
  flush(): void {
    if (this.#waiting.length === 0) return;
    const frames = this.#waiting;
    this.#waiting = [];
    if (this.#socket.writable) this.#socket.write(frames.length === 1 ? frames[0]! : Buffer.concat(frames));
  }

  hangUp(): void {
    this.#socket.destroy();
  }
}
