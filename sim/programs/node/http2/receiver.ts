/** Handles the frames that arrive on an HTTP/2 connection, as nghttp2 does for Node. */
import type { Buffer } from 'node:buffer';
import type { Frame } from '../../wire/http2-frames.ts';
import {
  ACK,
  ALTSVC,
  DATA,
  END_STREAM,
  FrameReader,
  GOAWAY,
  HEADERS,
  ORIGIN,
  PING,
  PREFACE,
  PUSH_PROMISE,
  RST_STREAM,
  SETTINGS,
  textsIn,
  WINDOW_UPDATE,
} from '../../wire/http2-frames.ts';
import type { Headers } from '../../wire/http2-message.ts';
import { headersIn, isHead } from '../../wire/http2-message.ts';
import { FrameUnpacker } from '../../wire/http2-unpacker.ts';
import { unsupported } from '../../errors/errors.ts';
import {
  CANCEL,
  ENHANCE_YOUR_CALM,
  ERR_BAD_CLIENT_MAGIC,
  ERR_PROTO,
  ERR_TOO_MANY_SETTINGS,
  PROTOCOL_ERROR,
  REFUSED_STREAM,
} from './codes.ts';
import type { Category, Connection, StreamState } from './connection.ts';
import type { Sender } from './sender.ts';
import { apply, changesIn, initialSettings, MAX_CONCURRENT_STREAMS } from './settings.ts';

export class Receiver {
  readonly #connection: Connection;
  readonly #sender: Sender;
  readonly #reader = new FrameReader();
  readonly #unpacker = new FrameUnpacker();
  /** A client begins with a preface, and both ends with settings. */
  #hasPreface: boolean;
  #hasSettings = false;
  /** The last stream of the other end. */
  #lastId = 0;

  constructor(connection: Connection, sender: Sender) {
    this.#connection = connection;
    this.#sender = sender;
    this.#hasPreface = !connection.isServer;
  }

  get wantsToReceive(): boolean {
    const { isOver, streams, sentGoaway, gotGoaway } = this.#connection;
    return !isOver && (streams.size > 0 || !(sentGoaway || gotGoaway));
  }

  /** @returns an error of the whole connection; 0: none */
  receive(data: Uint8Array): number {
    if (this.#connection.isEnding) return 0;
    const reader = this.#reader;
    reader.add(data);
    if (!this.#hasPreface) {
      const begins = reader.skip(Math.min(reader.length, PREFACE.length));
      if (!begins.equals(PREFACE.subarray(0, begins.length))) return ERR_BAD_CLIENT_MAGIC;
      this.#hasPreface = begins.length === PREFACE.length;
      if (!this.#hasPreface) reader.add(begins);
    }
    if (!this.#hasPreface) return 0;
    if (!this.#hasSettings && reader.type !== undefined && reader.type !== SETTINGS) this.#fails(ERR_PROTO);
    while (!this.#connection.isEnding) {
      const frame = reader.next();
      if (frame === null) break;
      const plain = this.#unpacker.unpack(frame);
      if (plain !== null) this.#handle(plain, frame.payload.length);
    }
    return 0;
  }
  #fails(error: number): void {
    this.#sender.end(PROTOCOL_ERROR);
    this.#connection.events.failed(error);
  }

  /** @param length of its payload as it was sent */
  #handle(frame: Frame, length: number): void {
    const { type, flags, id, payload } = frame;
    const { events, isServer } = this.#connection;
    const isAnswer = (flags & ACK) !== 0;
    switch (type) {
      case DATA:
        return this.#gotData(frame, length);
      case HEADERS:
        return this.#gotHeaders(frame);
      case PUSH_PROMISE:
        return this.#gotPromise(frame);
      case RST_STREAM:
        return this.#connection.close(id, payload.readUInt32BE(0));
      case SETTINGS:
        return isAnswer ? this.#settingsAccepted() : this.#gotSettings(payload);
      case PING:
        if (!isAnswer) this.#sender.ping(payload, true);
        return events.ping(isAnswer, payload);
      case WINDOW_UPDATE:
        return this.#gotUpdate(id, payload.readUInt32BE(0));
      case GOAWAY: {
        this.#connection.gotGoaway = true;
        const lastId = payload.readUInt32BE(0);
        events.goaway(payload.readUInt32BE(4), lastId, payload.subarray(8));
        return this.#connection.closeAfter(lastId, true);
      }
      case ALTSVC: {
        const end = 2 + payload.readUInt16BE(0);
        if (!isServer) events.altsvc(id, payload.toString('latin1', 2, end), payload.toString('latin1', end));
        return;
      }
      case ORIGIN:
        return isServer ? undefined : events.origin(textsIn(payload));
    }
  }

  #gotUpdate(id: number, by: number): void {
    if (id === 0) this.#connection.window += by;
    const stream = this.#connection.streams.get(id);
    if (stream === undefined) return;
    stream.window += by;
    this.#sender.resume(id);
  }

  /** @param length with the padding, which flow control counts too */
  #gotData({ id, flags, payload }: Frame, length: number): void {
    const { receiving, events, streams } = this.#connection;
    receiving.receive(length);
    // Node lets each stream limit its own data.
    this.#sender.update(0, receiving.use(length));
    const stream = streams.get(id);
    if (stream === undefined || stream.isClosing) return;
    stream.receiving.receive(length);
    if (length > payload.length) this.used(id, length - payload.length);
    if (!stream.body.takes(payload.length)) return this.#sender.reset(id, PROTOCOL_ERROR);
    if (payload.length > 0) events.data(id, payload);
    if ((flags & END_STREAM) === 0) return;
    if (!stream.body.isComplete) return this.#sender.reset(id, PROTOCOL_ERROR);
    events.ended(id);
    this.#receivedAll(stream);
  }
  #receivedAll(stream: StreamState): void {
    stream.hasReceivedAll = true;
    this.#connection.ended(stream);
  }
  /** The program has used data of a stream. */
  used(id: number, length: number): void {
    const stream = this.#connection.streams.get(id);
    if (stream !== undefined && !stream.isClosing && !stream.hasReceivedAll)
      this.#sender.update(id, stream.receiving.use(length));
  }

  #gotHeaders({ id, flags, payload }: Frame): void {
    if (this.#connection.isServer) this.#connection.usesHpack = this.#unpacker.isCompressed === true;
    const headers = headersOf(payload);
    const known = this.#connection.streams.get(id);
    if (known?.isClosing === true || (known === undefined && !this.#accepts(id))) return;
    const stream = known ?? this.#begin(id, headers, false);
    if (stream === null) return;
    const category = known === undefined ? 0 : this.#categoryOf(known);
    stream.hasHeaders = true;
    stream.body.begin(headers);
    const isEnd = (flags & END_STREAM) !== 0;
    if (headers.isInvalid || (isEnd && !stream.body.isComplete))
      return this.#sender.reset(id, PROTOCOL_ERROR);
    this.#connection.events.headers(id, category, flags, headers);
    if (isEnd) this.#receivedAll(stream);
  }
  #categoryOf({ id, hasHeaders }: StreamState): Category {
    if (this.#connection.isServer || hasHeaders) return 3;
    return this.#connection.isOwn(id) ? 1 : 2;
  }
  /** @returns null: the program refuses it */
  #begin(id: number, headers: Headers, isToHead: boolean): StreamState | null {
    this.#connection.lastTaken = id;
    const stream = this.#connection.open(id, isToHead);
    if (this.#connection.events.opens(id, headers)) return stream;
    this.#sender.reset(id, ENHANCE_YOUR_CALM);
    return null;
  }
  /** Whether a client may begin this stream. */
  #accepts(id: number): boolean {
    const { isServer, local, changes, sentGoaway } = this.#connection;
    if (!isServer || id <= this.#lastId) return false;
    this.#lastId = id;
    const count = this.#connection.countOf(false);
    if (count >= local.maxConcurrentStreams) {
      this.#fails(ERR_PROTO);
      return false;
    }
    // The other end will learn from the GOAWAY frame that this end takes no more.
    if (sentGoaway) return false;
    const limits = changes.flat().filter(([number]) => number === MAX_CONCURRENT_STREAMS);
    const isTooMany = limits.some(([, most]) => count >= most);
    if (isTooMany) this.#sender.refuse(id, REFUSED_STREAM);
    return !isTooMany;
  }

  #gotPromise({ id, flags, payload }: Frame): void {
    const { streams, limits, events } = this.#connection;
    const promised = payload.readUInt32BE(0);
    const block = payload.subarray(4);
    const unanswered = [...streams.values()].filter(
      (one) => !this.#connection.isOwn(one.id) && !one.hasHeaders,
    );
    if (!streams.has(id) || unanswered.length >= limits.promisesMax)
      return this.#sender.refuse(promised, CANCEL);
    const headers = headersOf(block);
    const stream = this.#begin(promised, headers, isHead(block.toString('latin1')));
    if (stream === null) return;
    stream.hasSentAll = true;
    events.headers(promised, 0, flags, headers);
  }

  #settingsAccepted(): void {
    const { local, changes, streams, events } = this.#connection;
    const before = local.initialWindowSize;
    apply(local, changes.shift() ?? []);
    for (const { id, receiving } of streams.values()) {
      receiving.size += local.initialWindowSize - before;
      this.#sender.update(id, receiving.use(0));
    }
    events.settings(null);
  }
  #gotSettings(payload: Buffer): void {
    const { remote, streams, limits, events } = this.#connection;
    const changes = changesIn(payload);
    if (changes.length > limits.settingsPerFrameMax) return this.#fails(ERR_TOO_MANY_SETTINGS);
    if (!this.#hasSettings) remote.maxConcurrentStreams = initialSettings().maxConcurrentStreams;
    this.#hasSettings = true;
    const { initialWindowSize, enableConnectProtocol } = remote;
    apply(remote, changes);
    if (enableConnectProtocol > remote.enableConnectProtocol) return this.#fails(ERR_PROTO);
    for (const stream of streams.values()) {
      stream.window += remote.initialWindowSize - initialWindowSize;
      if (stream.window > 0) this.#sender.resume(stream.id);
    }
    this.#sender.acceptSettings();
    events.settings(changes);
  }
}

function headersOf(block: Buffer): Headers {
  const headers = headersIn(block.toString('latin1'));
  if (headers !== null) return headers;
  throw unsupported('HTTP/2 of a package or program itself', 'Use node:http2 at both ends.');
}
