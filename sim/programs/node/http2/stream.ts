/** A stream of HTTP/2, as Node's library sees it: a handle like that of a socket. */
import { blockOf } from '../../wire/http2-message.ts';
import { statusOfBlock } from '../../trace/status.ts';
import type { Request, Surroundings } from '../handles/handle.ts';
import { Stream } from '../handles/stream.ts';
import { CANCEL } from './codes.ts';
import type { Piece, Source, StreamState } from './connection.ts';
import type { Http2Session } from './session.ts';
import type { Transport } from './transport.ts';

/** Options of Node's library for new streams. */
export const EMPTY_PAYLOAD = 1;
const GET_TRAILERS = 2;

/** A part of a write. The last one completes its request. */
interface Queued {
  chunk: Uint8Array;
  readonly request: Request | null;
}

/** All headers as a text, and how many there are. */
export type Block = readonly [text: string, count: number];

export class Http2Stream extends Stream {
  readonly #session: Http2Session;
  readonly #transport: Transport;
  readonly #id: number;
  /** The greatest size of its headers. */
  readonly headersMax: number;
  readonly request: string | null;
  #queue: Queued[] = [];
  #isWritable: boolean;
  #hasTrailers: boolean;
  #isDestroyed = false;
  #resetCode = 0;
  /** Data that the program got while it did not want more. */
  #unused = 0;
  /** Callbacks run in the asynchronous context of the request. */
  readonly #inContext: (callback: () => void) => void;

  /** @param request in a recorded run: the one that a server has taken from it */
  constructor(
    around: Surroundings,
    session: Http2Session,
    id: number,
    options = 0,
    request: string | null = null,
  ) {
    super(around);
    this.#session = session;
    this.#transport = session.transport;
    this.#id = id;
    this.request = request;
    this.headersMax = session.connection.local.maxHeaderListSize;
    this.#isWritable = (options & EMPTY_PAYLOAD) === 0;
    this.#hasTrailers = (options & GET_TRAILERS) !== 0;
    this.#inContext = around.guest.bound((callback: () => void) => callback());
  }

  id(): number {
    return this.#id;
  }
  get isDestroyed(): boolean {
    return this.#isDestroyed;
  }
  call<T>(callback: () => T): T | undefined {
    let result: T | undefined;
    this.#inContext(() => (result = this.#session.calls.call(callback)));
    return result;
  }

  /* Reading. The program gets data as it arrives. If it wants no more, the other end is not told to go on. */

  override readStart(): number {
    this.isReading = true;
    this.#transport.receiver.used(this.#id, this.#unused);
    this.#unused = 0;
    this.#transport.schedule();
    return 0;
  }
  override readStop(): number {
    this.isReading = false;
    return 0;
  }
  /** @param what data, or the number of an error */
  receive(what: Uint8Array | number): void {
    if (this.#isDestroyed) return;
    if (typeof what === 'number') return void this.call(() => this.notifyRead(what));
    this.bytesRead += what.length;
    this.call(() => this.notifyRead(what.length, new Uint8Array(what).buffer));
    if (this.isReading) this.#transport.receiver.used(this.#id, what.length);
    else this.#unused += what.length;
  }

  /* Writing. */

  override put(request: Request, chunks: readonly Uint8Array[]): number | null {
    if (!this.#isWritable || this.#isDestroyed) return this.around.code('EOF');
    this.#transport.writesOn(this.#id);
    const last = chunks.length - 1;
    chunks.forEach((chunk, i) => this.#queue.push({ chunk, request: i === last ? request : null }));
    this.#resume();
    return null;
  }
  /** @returns 1: it is done */
  override shutdown(): number {
    if (this.#isDestroyed) return this.around.code('EPIPE');
    this.#isWritable = false;
    this.#resume();
    return 1;
  }
  #resume(): void {
    this.#transport.sender.resume(this.#id);
    this.#transport.schedule();
  }
  get unsent(): number {
    return this.#queue.reduce((sum, { chunk }) => sum + chunk.length, 0);
  }

  readonly source: Source = (bytesMax) => {
    if (this.#isDestroyed) return null;
    const chunks: Uint8Array[] = [];
    let room = bytesMax;
    for (let first = this.#queue[0]; first !== undefined; first = this.#queue[0]) {
      if (first.chunk.length > room) {
        if (room > 0) chunks.push(first.chunk.subarray(0, room));
        first.chunk = first.chunk.subarray(room);
        break;
      }
      this.#queue.shift();
      room -= first.chunk.length;
      if (first.chunk.length > 0) chunks.push(first.chunk);
      if (first.request !== null) this.#transport.completes(first.request, this);
    }
    const isLast = this.#queue.length === 0 && !this.#isWritable;
    if (chunks.length === 0 && !isLast) return null;
    return this.#piece(chunks, isLast);
  };
  #piece(chunks: readonly Uint8Array[], isLast: boolean): Piece {
    const hasTrailers = isLast && this.#hasTrailers;
    if (hasTrailers) {
      this.#hasTrailers = false;
      this.call(() => this.#session.library.wantsTrailers.call(this));
    }
    return { chunks, isLast, hasTrailers };
  }

  /* Headers. */

  respond(headers: Block, options: number): number {
    if ((options & GET_TRAILERS) !== 0) this.#hasTrailers = true;
    if (this.request !== null) this.#transport.answers(this.request, statusOfBlock(headers[0]));
    const isEmpty = (options & EMPTY_PAYLOAD) !== 0 || !this.#isWritable;
    this.#transport.sender.headers(this.#id, blockOf(headers), isEmpty ? 'nothing' : this.source);
    this.#transport.schedule();
    return 0;
  }
  info(headers: Block): number {
    this.#transport.sender.headers(this.#id, blockOf(headers), 'later');
    this.#transport.schedule();
    return 0;
  }
  /** Without any, as Node does, only the end of the body is sent. */
  trailers(headers: Block): number {
    if (headers[1] > 0) this.#transport.sender.headers(this.#id, blockOf(headers), 'nothing');
    else this.#transport.sender.finish(this.#id, this.source);
    this.#transport.schedule();
    return 0;
  }
  /** @returns the new stream, or an error */
  pushPromise(headers: Block, options: number): Http2Stream | number {
    return this.#session.promise(this.#id, headers, options);
  }
  priority(): void {}

  /* Its end. */

  rstStream(code: number): void {
    this.#resetCode = code;
    if (code === CANCEL) this.#session.cancelled(this.#id);
    this.#transport.resets(this);
  }
  /** The earlier writes have been sent. */
  sendReset(): void {
    this.#transport.sender.reset(this.#id, this.#resetCode);
    this.#transport.schedule();
  }
  destroy(): void {
    if (this.#isDestroyed) return;
    this.#session.forgets(this);
    this.#isDestroyed = true;
    const cancelled = this.#queue.splice(0);
    if (cancelled.length === 0) return;
    this.#transport.later(() => {
      for (const { request } of cancelled)
        if (request !== null) this.complete(request, this.around.code('ECANCELED'));
    });
  }
  complete(request: Request, status: number): void {
    this.call(() => request.oncomplete(status, this));
  }
  protected override closes(): void {}

  refreshState(): void {
    const stream = this.#session.connection.streams.get(this.#id);
    this.#session.library.streamState.set(stream === undefined ? noState : stateOf(stream));
  }
}

/**
 * Node's array for the state of a stream: its state, weights, whether each end has sent all, and its window.
 */
const noState = [1, 0, 0, 0, 0, 0];
function stateOf({ hasSentAll, hasReceivedAll, receiving }: StreamState): readonly number[] {
  const state = hasSentAll ? (hasReceivedAll ? 7 : 5) : hasReceivedAll ? 6 : 2;
  return [state, 16, 0, Number(hasSentAll), Number(hasReceivedAll), receiving.window];
}
