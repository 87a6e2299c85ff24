/**
 * Brings the frames of a real HTTP/2, such as Go's, into the simple form that simulated Node programs send.
 */
import { Buffer } from 'node:buffer';
import { HpackDecoder } from './hpack.ts';
import type { Frame } from './http2-frames.ts';
import {
  CONTINUATION,
  DATA,
  END_HEADERS,
  HAS_PRIORITY,
  HEADERS,
  PADDED,
  PUSH_PROMISE,
} from './http2-frames.ts';
import { INVALID_BLOCK, plainBlockOf } from './http2-message.ts';

const PRIORITY_BYTES = 5;
/** A promise has the number of its stream before its headers. */
const PROMISE_BYTES = 4;
const NAME_MAX = 200;

/** For one direction of a connection. */
export class FrameUnpacker {
  /** Whether the sender uses HPACK. Null: it has sent no headers yet. */
  isCompressed: boolean | null = null;
  #decoder: HpackDecoder | undefined;
  /** A frame of headers that goes on in a CONTINUATION. */
  #begun: Frame | null = null;

  /** The frame without padding and priority, and with plain headers. Null: its headers go on in the next. */
  unpack(frame: Frame): Frame | null {
    const { type, flags } = frame;
    if (type === DATA) return withoutPadding(frame);
    const isFirst = type === HEADERS || type === PUSH_PROMISE;
    if (!isFirst && (type !== CONTINUATION || this.#begun === null)) return frame;
    const whole = isFirst ? withoutPriority(withoutPadding(frame)) : continued(this.#begun!, frame);
    this.isCompressed ??= !isPlain(whole.payload.subarray(startOfBlock(whole)));
    if (!this.isCompressed) return whole;
    this.#begun = (flags & END_HEADERS) === 0 ? whole : null;
    return this.#begun === null ? this.#decompressed(whole) : null;
  }

  #decompressed(frame: Frame): Frame {
    const start = startOfBlock(frame);
    this.#decoder ??= new HpackDecoder();
    const headers = this.#decoder.decode(frame.payload.subarray(start));
    const block = Buffer.from(headers === null ? INVALID_BLOCK : plainBlockOf(headers), 'latin1');
    return { ...frame, payload: Buffer.concat([frame.payload.subarray(0, start), block]) };
  }
}

function startOfBlock({ type }: Frame): number {
  return type === PUSH_PROMISE ? PROMISE_BYTES : 0;
}

/**
 * A plain block begins with a name such as `:path` or `grpc-status`, and a NUL after it. A request or a
 * response in HPACK begins with a byte that is not printable, or has a length that is not.
 */
function isPlain(block: Buffer): boolean {
  return /^[!-~]+\0/.test(block.toString('latin1', 0, NAME_MAX));
}

function withoutPadding(frame: Frame): Frame {
  const { flags, payload } = frame;
  if ((flags & PADDED) === 0) return frame;
  return {
    ...frame,
    flags: flags & ~PADDED,
    payload: payload.subarray(1, payload.length - (payload[0] ?? 0)),
  };
}

function withoutPriority(frame: Frame): Frame {
  const { flags, payload } = frame;
  if ((flags & HAS_PRIORITY) === 0) return frame;
  return { ...frame, flags: flags & ~HAS_PRIORITY, payload: payload.subarray(PRIORITY_BYTES) };
}

function continued(begun: Frame, { flags, payload }: Frame): Frame {
  const both = Buffer.concat([begun.payload, payload]);
  return { ...begun, flags: begun.flags | (flags & END_HEADERS), payload: both };
}
