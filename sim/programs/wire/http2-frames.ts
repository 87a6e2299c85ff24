/**
 * Frames of HTTP/2, with the layout of RFC 9113. Between Node programs, blocks of headers are plain text:
 * both ends are simulated, and real compression would only make the length of a message depend on earlier
 * ones. Go programs have an HTTP/2 of their own, whose frames http2-unpacker.ts brings into that form.
 */
import { Buffer } from 'node:buffer';

/** Types of frames (RFC 9113, section 6). */
export const DATA = 0;
export const HEADERS = 1;
export const PRIORITY = 2;
export const RST_STREAM = 3;
export const SETTINGS = 4;
export const PUSH_PROMISE = 5;
export const PING = 6;
export const GOAWAY = 7;
export const WINDOW_UPDATE = 8;
export const CONTINUATION = 9;
export const ALTSVC = 10;
export const ORIGIN = 12;

/** Flags. */
export const END_STREAM = 1;
export const ACK = 1;
export const END_HEADERS = 4;
export const PADDED = 8;
export const HAS_PRIORITY = 32;

/** The beginning of what a client sends. */
export const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

export function hasPreface(data: Uint8Array): boolean {
  return PREFACE.every((byte, at) => data[at] === byte);
}

export function withoutPreface(data: Uint8Array): Uint8Array {
  return hasPreface(data) ? data.subarray(PREFACE.length) : data;
}

/** A server may send its settings, a frame of type 4 on stream 0, before its client has sent anything. */
export function isStartOfHttp2(data: Uint8Array): boolean {
  const isSettings = [0, 0, data[2], SETTINGS, 0, 0, 0, 0, 0].every((byte, at) => data[at] === byte);
  return isSettings || hasPreface(data);
}

const HEAD = 9;
const ID_MASK = 0x7fff_ffff;

export interface Frame {
  readonly type: number;
  readonly flags: number;
  /** The stream; 0: the connection. */
  readonly id: number;
  readonly payload: Buffer;
}

/** @returns its parts. The payload is not copied */
export function frameOf(
  type: number,
  flags: number,
  id: number,
  payload: readonly Uint8Array[] = [],
): readonly Uint8Array[] {
  const head = Buffer.alloc(HEAD);
  head.writeUIntBE(
    payload.reduce((sum, { length }) => sum + length, 0),
    0,
    3,
  );
  head[3] = type;
  head[4] = flags;
  head.writeUInt32BE(id, 5);
  return [head, ...payload];
}

/** Numbers of 32 bits, as most frames hold them. */
export function numbers(...all: readonly number[]): Buffer {
  const bytes = Buffer.alloc(all.length * 4);
  all.forEach((one, i) => void bytes.writeUInt32BE(one, i * 4));
  return bytes;
}

/** Texts, each after its length. */
export function textsOf(all: readonly string[]): Buffer {
  return Buffer.concat(
    all.flatMap((text) => {
      const length = Buffer.alloc(2);
      length.writeUInt16BE(text.length);
      return [length, Buffer.from(text, 'latin1')];
    }),
  );
}
export function textsIn(payload: Buffer): readonly string[] {
  const all: string[] = [];
  for (let at = 0; at < payload.length;) {
    const end = at + 2 + payload.readUInt16BE(at);
    all.push(payload.toString('latin1', at + 2, end));
    at = end;
  }
  return all;
}

/** Cuts a stream of bytes into frames. */
export class FrameReader {
  #bytes: Buffer = Buffer.alloc(0);

  add(data: Uint8Array): void {
    this.#bytes = this.#bytes.length === 0 ? Buffer.from(data) : Buffer.concat([this.#bytes, data]);
  }
  get length(): number {
    return this.#bytes.length;
  }
  /** The type of the next frame, which may not be complete; undefined: it is not known yet. */
  get type(): number | undefined {
    return this.#bytes.length < HEAD ? undefined : this.#bytes[3];
  }
  /** @returns the next bytes, which are no frame */
  skip(length: number): Buffer {
    const skipped = this.#bytes.subarray(0, length);
    this.#bytes = this.#bytes.subarray(length);
    return skipped;
  }
  next(): Frame | null {
    if (this.#bytes.length < HEAD) return null;
    const end = HEAD + this.#bytes.readUIntBE(0, 3);
    if (this.#bytes.length < end) return null;
    const bytes = this.skip(end);
    const id = bytes.readUInt32BE(5) & ID_MASK;
    return { type: bytes[3]!, flags: bytes[4]!, id, payload: bytes.subarray(HEAD) };
  }
}
