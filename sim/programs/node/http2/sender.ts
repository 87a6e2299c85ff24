/**
 * Sends frames on an HTTP/2 connection. The standard leaves their order open. This is that of nghttp2, which
 * Node uses, because programs notice it: settings and pings, other frames, requests while the other end takes
 * them, and data.
 */
import { Buffer } from 'node:buffer';
import { encodeHpack } from '../../wire/hpack.ts';
import {
  ACK,
  CONTINUATION,
  DATA,
  END_HEADERS,
  END_STREAM,
  frameOf,
  GOAWAY,
  HEADERS,
  numbers,
  PING,
  PREFACE,
  PUSH_PROMISE,
  RST_STREAM,
  SETTINGS,
  WINDOW_UPDATE,
} from '../../wire/http2-frames.ts';
import { headersOfPlain, isHead } from '../../wire/http2-message.ts';
import {
  ERR_CANCEL,
  ERR_FRAME_SIZE,
  ERR_PUSH_DISABLED,
  ERR_START_STREAM_NOT_ALLOWED,
  ERR_STREAM_CLOSED,
  ERR_STREAM_ID_NOT_AVAILABLE,
  REFUSED_STREAM,
} from './codes.ts';
import type { Connection, Source, StreamState } from './connection.ts';
import { changesIn } from './settings.ts';

/** The greatest number of a stream. */
const ID_MAX = 0x7fff_ffff;
/** The longest frame that nghttp2 fills with data. */
const DATA_MAX = 16_384;

interface Waiting {
  readonly frame: readonly Uint8Array[];
  /** Called before it is sent. @returns why it is not; 0: it is */
  readonly check?: () => number;
  readonly sent?: () => void;
}
interface WaitingRequest extends Waiting {
  readonly id: number;
  cancelled: number | null;
}

export class Sender {
  readonly #connection: Connection;
  readonly #urgent: Waiting[] = [];
  readonly #others: Waiting[] = [];
  readonly #requests: WaitingRequest[] = [];

  constructor(connection: Connection) {
    this.#connection = connection;
    if (!connection.isServer) this.#urgent.push({ frame: [PREFACE] });
  }

  get waiting(): number {
    return this.#urgent.length + this.#others.length + this.#requests.length;
  }
  get wantsToSend(): boolean {
    const { isOver, ready, window } = this.#connection;
    if (isOver) return false;
    return (
      this.#urgent.length + this.#others.length > 0 ||
      (ready.size > 0 && window > 0) ||
      (this.#requests.length > 0 && this.#mayRequest)
    );
  }
  get #mayRequest(): boolean {
    return this.#connection.countOf(true) < this.#connection.remote.maxConcurrentStreams;
  }

  /** @returns the next frame to send */
  next(): readonly Uint8Array[] | null {
    while (!this.#connection.isOver) {
      const item =
        this.#urgent.shift() ??
        this.#others.shift() ??
        (this.#mayRequest ? this.#requests.shift() : undefined);
      if (item === undefined) return this.#nextData();
      if ((item.check?.() ?? 0) !== 0) continue;
      item.sent?.();
      return item.frame;
    }
    return null;
  }

  #nextData(): readonly Uint8Array[] | null {
    const { ready, remote, streams } = this.#connection;
    for (const stream of ready) {
      if (this.#connection.window <= 0) return null;
      ready.delete(stream);
      const room = Math.min(this.#connection.window, stream.window, remote.maxFrameSize, DATA_MAX);
      // The stream resumes when the other end has used something.
      const piece = room > 0 ? stream.source!(room) : null;
      if (piece === null) continue;
      if (piece.isLast) stream.source = null;
      const length = piece.chunks.reduce((sum, chunk) => sum + chunk.length, 0);
      // The trailers will end the stream.
      if (length === 0 && piece.hasTrailers) continue;
      this.#connection.window -= length;
      stream.window -= length;
      const endsStream = piece.isLast && !piece.hasTrailers;
      if (!piece.isLast && streams.has(stream.id)) ready.add(stream);
      if (endsStream) this.#sentAll(stream);
      return frameOf(DATA, endsStream ? END_STREAM : 0, stream.id, piece.chunks);
    }
    return null;
  }
  #sentAll(stream: StreamState): void {
    stream.hasSentAll = true;
    this.#connection.ended(stream);
  }
  /** The stream has data again. */
  resume(id: number): void {
    const stream = this.#connection.streams.get(id);
    if (stream !== undefined && stream.source !== null && !stream.isClosing)
      this.#connection.ready.add(stream);
  }

  /* Streams. */

  #nextId(): number {
    const id = this.#connection.nextId;
    if (id > ID_MAX) return ERR_STREAM_ID_NOT_AVAILABLE;
    this.#connection.nextId += 2;
    return id;
  }

  /** @param source null: the request has no body. @returns the number of its stream, or an error */
  request(block: string, source: Source | null): number {
    const id = this.#nextId();
    if (id < 0) return id;
    const request: WaitingRequest = {
      id,
      frame: this.#framesOfBlock(HEADERS, source === null ? END_STREAM : 0, id, block),
      cancelled: null,
      check: () => {
        const error = this.#whyNot(block, request);
        const { events } = this.#connection;
        if (error !== 0 && error !== ERR_CANCEL) events.notSent(id, HEADERS, error);
        if (error !== 0) events.closed(id, request.cancelled ?? REFUSED_STREAM);
        return error;
      },
      sent: () => this.#sends(this.#connection.open(id, isHead(block)), source),
    };
    this.#requests.push(request);
    return id;
  }
  #whyNot(block: string, { cancelled }: WaitingRequest): number {
    if (cancelled !== null) return ERR_CANCEL;
    if (this.#connection.gotGoaway) return ERR_START_STREAM_NOT_ALLOWED;
    return block.length > this.#connection.limits.blockMax ? ERR_FRAME_SIZE : 0;
  }
  /** The stream's headers were sent. @param source null: they were all */
  #sends(stream: StreamState, source: Source | null): void {
    stream.source = source;
    if (source === null) this.#sentAll(stream);
    else this.#connection.ready.add(stream);
  }

  /**
   * Sends headers of a stream that exists.
   * @param after what follows: its body, nothing, or something that is sent later
   */
  headers(id: number, block: string, after: Source | 'nothing' | 'later'): void {
    const { streams, limits, events } = this.#connection;
    this.#others.push({
      frame: this.#framesOfBlock(HEADERS, after === 'nothing' ? END_STREAM : 0, id, block),
      check: () => {
        const stream = streams.get(id);
        if (stream === undefined || stream.isClosing || stream.hasSentAll) return ERR_STREAM_CLOSED;
        if (block.length <= limits.blockMax) return 0;
        events.notSent(id, HEADERS, ERR_FRAME_SIZE);
        return ERR_FRAME_SIZE;
      },
      sent: () => {
        if (after !== 'later') this.#sends(streams.get(id)!, after === 'nothing' ? null : after);
      },
    });
  }
  /** Sends the rest of a body whose trailers turned out to be empty. */
  finish(id: number, source: Source): void {
    const stream = this.#connection.streams.get(id);
    if (stream === undefined) return;
    stream.source = source;
    this.resume(id);
  }
  /**
   * A server answers a request that the client has not made.
   * @param to the stream of another request.
   * @returns as `request`
   */
  promise(to: number, block: string): number {
    const { remote, streams } = this.#connection;
    if (!streams.has(to)) return ERR_STREAM_CLOSED;
    if (remote.enablePush === 0) return ERR_PUSH_DISABLED;
    const id = this.#nextId();
    if (id < 0) return id;
    this.#connection.open(id, false).hasReceivedAll = true;
    this.#others.push({ frame: this.#framesOfBlock(PUSH_PROMISE, 0, to, block, [numbers(id)]) });
    return id;
  }
  /** @param before what the frame has before its headers */
  #framesOfBlock(
    type: number,
    flags: number,
    id: number,
    block: string,
    before: readonly Uint8Array[] = [],
  ): readonly Uint8Array[] {
    if (!this.#connection.usesHpack)
      return frameOf(type, flags | END_HEADERS, id, [...before, Buffer.from(block, 'latin1')]);
    const all = Buffer.concat([...before, Buffer.from(encodeHpack(headersOfPlain(block)), 'latin1')]);
    const frames: Uint8Array[] = [];
    // A real HTTP/2 refuses a longer frame, so the rest follows in frames of the type CONTINUATION.
    for (let at = 0; at < all.length; at += DATA_MAX) {
      const end = at + DATA_MAX >= all.length ? END_HEADERS : 0;
      const piece = [all.subarray(at, at + DATA_MAX)];
      frames.push(
        ...(at === 0 ? frameOf(type, flags | end, id, piece) : frameOf(CONTINUATION, end, id, piece)),
      );
    }
    return frames;
  }

  reset(id: number, code: number): void {
    const request = this.#requests.find((one) => one.id === id);
    if (request !== undefined) {
      request.cancelled ??= code;
      return;
    }
    const stream = this.#connection.streams.get(id);
    if (stream === undefined || stream.isClosing) return;
    stream.isClosing = true;
    this.#connection.ready.delete(stream);
    this.refuse(id, code);
  }
  /** Resets a stream that may not exist at this end. */
  refuse(id: number, code: number): void {
    this.#others.push({
      frame: frameOf(RST_STREAM, 0, id, [numbers(code)]),
      // The end of the connection says enough.
      check: () => (this.#connection.isEnding ? ERR_STREAM_CLOSED : 0),
      sent: () => this.#connection.close(id, code),
    });
  }

  /* The connection. */

  /** @param payload the packed settings */
  settings(payload: Buffer): void {
    this.#connection.changes.push(changesIn(payload));
    this.#urgent.push({ frame: frameOf(SETTINGS, 0, 0, [payload]) });
  }
  acceptSettings(): void {
    this.#urgent.push({ frame: frameOf(SETTINGS, ACK, 0) });
  }
  ping(payload: Uint8Array, isAnswer = false): void {
    this.#urgent.push({ frame: frameOf(PING, isAnswer ? ACK : 0, 0, [payload]) });
  }
  /** Says something that changes no state. @param id a stream that must exist; 0: the connection */
  say(type: number, id: number, payload: Uint8Array): void {
    const check = (): number => (id === 0 || this.#connection.streams.has(id) ? 0 : ERR_STREAM_CLOSED);
    this.#others.push({ frame: frameOf(type, 0, id, [payload]), check });
  }
  /** The other end may send this much more. */
  update(id: number, by: number): void {
    if (by > 0) this.say(WINDOW_UPDATE, id, numbers(by));
  }
  /** @param lastId 0: the last one of the other end */
  goaway(code: number, lastId: number, data: Uint8Array): void {
    if (!this.#connection.isEnding)
      this.#goaway(code, lastId > 0 ? lastId : this.#connection.lastTaken, data, () => {});
  }
  /** Ends the connection. */
  end(code: number): void {
    const connection = this.#connection;
    if (connection.isEnding) return;
    connection.isEnding = true;
    this.#goaway(code, connection.lastTaken, Buffer.alloc(0), () => (connection.isOver = true));
  }
  #goaway(code: number, lastId: number, data: Uint8Array, then: () => void): void {
    const frame = frameOf(GOAWAY, 0, 0, [numbers(lastId, code), data]);
    const sent = (): void => {
      this.#connection.sentGoaway = true;
      this.#connection.closeAfter(lastId, false);
      then();
    };
    this.#others.push({ frame, sent });
  }
}
