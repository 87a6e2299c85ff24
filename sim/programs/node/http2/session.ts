/**
 * A session of HTTP/2, as Node's library sees it: it takes over a socket, and calls the program when
 * something arrives.
 */
import { Buffer } from 'node:buffer';
import { ALTSVC, ORIGIN, textsOf } from '../../wire/http2-frames.ts';
import type { Headers } from '../../wire/http2-message.ts';
import { blockOf, valueOf } from '../../wire/http2-message.ts';
import { formatHttp2 } from '../../wire/http2.ts';
import { cancelsOnStream, readsHeaders, sendsOnStream, takesFromStream } from '../../trace/requests.ts';
import { workOn } from '../../trace/tracing.ts';
import type { Surroundings } from '../handles/handle.ts';
import { Handle } from '../handles/handle.ts';
import type { Stream } from '../handles/stream.ts';
import type { Calls } from './calls.ts';
import { ENHANCE_YOUR_CALM, ERR_FRAME_SIZE, ERR_PROTO, FRAME_SIZE_ERROR, INTERNAL_ERROR } from './codes.ts';
import type { Category, Events } from './connection.ts';
import { Connection } from './connection.ts';
import type { Library } from './library.ts';
import { limitsIn } from './library.ts';
import type { Change } from './settings.ts';
import { changesIn, customIn, isCustom, showIn } from './settings.ts';
import type { Block } from './stream.ts';
import { EMPTY_PAYLOAD, Http2Stream } from './stream.ts';
import { Transport } from './transport.ts';

/** The type of a session in Node's library. */
const SERVER = 0;
/**
 * Bits of the first field: which events the program listens to, and whether it knows the settings of the
 * other end.
 */
const LISTENS_TO_SETTINGS = 1 << 0;
const KNOWS_SETTINGS = 1 << 1;
const LISTENS_TO_PINGS = 1 << 2;
const LISTENS_TO_ALTSVC = 1 << 3;
const FIELDS = 12;

/** Something that the other end has to acknowledge. */
interface Unacknowledged {
  readonly sinceUs: number;
  readonly notify: (isAnswered: boolean, ms: number, payload?: Uint8Array) => void;
}

export class Http2Session extends Handle {
  readonly calls: Calls;
  readonly library: Library;
  readonly connection: Connection;
  readonly transport: Transport;
  /** Node's library reads and writes them. */
  readonly fields = new Uint8Array(FIELDS);
  chunksSentSinceLastWrite = 0;
  /** Node's library sets these. */
  declare ondone: (() => void) | null;
  declare ongracefulclosecomplete: () => void;

  readonly #streams = new Map<number, Http2Stream>();
  /** The object of Node's library for the socket. */
  #socket: object = this;
  #closesGracefully = false;
  readonly #settings: Unacknowledged[] = [];
  readonly #pings: Unacknowledged[] = [];
  /** Settings that only programs know: those of the other end that this one wants to know, and its own. */
  readonly #custom: Map<number, number | null>;
  readonly #ownCustom = new Map<number, number>();
  readonly #inContext: (callback: () => void) => void;

  constructor(around: Surroundings, library: Library, calls: Calls, type: number) {
    super(around);
    const { guest } = around;
    this.library = library;
    this.calls = calls;
    this.#custom = new Map(customIn(library.settingsBuffer).map((id) => [id, null]));
    this.#inContext = guest.bound((callback: () => void) => callback());
    this.connection = new Connection(type === SERVER, limitsIn(library.optionsBuffer), this.#events());
    this.connection.usesHpack = guest.program.hasGoPeers === true;
    this.transport = new Transport(this.connection, {
      guest,
      calls,
      inContext: this.#inContext,
      failed: (error) => this.#call(() => library.failed.call(this, error)),
      finished: () => {
        if (this.#closesGracefully && !this.hasPendingData())
          this.#call(() => this.ongracefulclosecomplete());
      },
      done: () => this.#call(() => this.ondone?.()),
    });
  }

  /** Calls the program. */
  #call(callback: () => void): void {
    this.#inContext(() => void this.calls.call(callback));
  }
  #hasListener(bit: number): boolean {
    return (this.fields[0]! & bit) !== 0;
  }

  /* What the other end does. */

  #events(): Events {
    const { library, around } = this;
    return {
      opens: (id, headers) => this.#opens(id, headers),
      headers: (id, category, flags, headers) => this.#gotHeaders(id, category, flags, headers),
      data: (id, data) => this.#streams.get(id)?.receive(data),
      ended: (id) => this.#streams.get(id)?.receive(around.code('EOF')),
      closed: (id, code) => {
        const stream = this.#streams.get(id);
        if (stream?.call(() => library.closed.call(stream, code)) === false) stream.destroy();
      },
      settings: (changes) => (changes === null ? this.#answered(this.#settings) : this.#gotSettings(changes)),
      ping: (isAnswer, payload) => {
        if (isAnswer) this.#answered(this.#pings, payload);
        else if (this.#hasListener(LISTENS_TO_PINGS))
          this.#call(() => library.ping.call(this, copyOf(payload)));
      },
      goaway: (code, lastId, data) =>
        this.#call(() => library.goaway.call(this, code, lastId, data.length > 0 ? copyOf(data) : undefined)),
      altsvc: (id, origin, service) => {
        if (this.#hasListener(LISTENS_TO_ALTSVC))
          this.#call(() => library.altsvc.call(this, id, origin, service));
      },
      origin: (origins) => this.#call(() => library.origin.call(this, origins)),
      notSent: (id, type, error) => {
        const code = error === ERR_FRAME_SIZE ? FRAME_SIZE_ERROR : INTERNAL_ERROR;
        this.#call(() => library.notSent.call(this, id, type, code));
      },
      failed: (error) => this.#call(() => library.failed.call(this, error)),
    };
  }

  #opens(id: number, headers: Headers): boolean {
    const waiting = [...this.#streams.values()].reduce((sum, { unsent }) => sum + unsent, 0);
    if (this.transport.isClosing || waiting >= this.connection.limits.memoryMb * 1e6) return false;
    const { guest } = this.around;
    const text = (): string => {
      const line = `${valueOf(headers, ':method')} ${valueOf(headers, ':path')}`;
      // With the beginning of the body, if it came along.
      const words = formatHttp2(this.transport.received!, id) ?? '';
      return words.startsWith(line) ? words : line;
    };
    const isClosed = (): boolean => !this.#streams.has(id) || this.transport.isClosing;
    const request = this.connection.isServer
      ? takesFromStream(guest, this.#socket, id, text, isClosed)
      : null;
    const open = (): void => void this.#add(id, 0, request);
    // In a recorded run, what follows from it belongs to its request.
    if (request === null) open();
    else workOn(guest, request, open);
    return true;
  }
  #add(id: number, options: number, request: string | null = null): Http2Stream {
    const stream = new Http2Stream(this.around, this, id, options, request);
    this.#streams.set(id, stream);
    return stream;
  }
  #gotHeaders(id: number, category: Category, flags: number, { list, sensitive, size }: Headers): void {
    readsHeaders(this.around.guest, this.#socket, id);
    const stream = this.#streams.get(id);
    if (stream === undefined) return;
    if (list.length / 2 > this.connection.limits.headersMax || size > stream.headersMax)
      return this.transport.sender.reset(id, ENHANCE_YOUR_CALM);
    const { headers } = this.library;
    const call = (): void => headers.call(this, stream, id, category, flags, list, sensitive);
    if (stream.request === null) this.#call(call);
    else stream.call(call);
  }
  #gotSettings(changes: readonly Change[]): void {
    for (const [id, value] of changes) if (this.#custom.has(id)) this.#custom.set(id, value);
    this.fields[0]! &= ~KNOWS_SETTINGS;
    if (this.#hasListener(LISTENS_TO_SETTINGS)) this.#call(() => this.library.settings.call(this));
  }
  #answered(asked: Unacknowledged[], payload?: Uint8Array): void {
    const first = asked.shift();
    this.#call(() => {
      if (first === undefined) this.library.failed.call(this, ERR_PROTO);
      else first.notify(true, this.#msSince(first), payload && copyOf(payload));
    });
  }
  #msSince({ sinceUs }: Unacknowledged): number {
    return (this.around.guest.nowUs() - sinceUs) / 1000;
  }

  /* What the program does. */

  consume(socket: Stream): void {
    this.#socket = socket.user;
    this.transport.use(socket);
  }
  /** Data that arrived before there was a session. */
  receive(data: Uint8Array): void {
    this.transport.receive(data);
  }

  /** @returns the new stream, or an error */
  request(headers: Block, options: number): Http2Stream | number {
    const hasBody = (options & EMPTY_PAYLOAD) === 0;
    // The stream begins to send after the event.
    const id = this.transport.sender.request(
      blockOf(headers),
      hasBody ? (bytesMax) => stream.source(bytesMax) : null,
    );
    if (id < 0) return id;
    const stream = this.#add(id, options);
    sendsOnStream(this.around.guest, this.#socket, id);
    this.transport.schedule();
    return stream;
  }
  /**
   * A stream is cancelled. Node also cancels all streams of a socket that has closed; then the program has
   * not given up.
   */
  cancelled(id: number): void {
    const isClosed = (this.#socket as { readonly destroyed?: boolean }).destroyed === true;
    if (!this.connection.isServer && !isClosed) cancelsOnStream(this.around.guest, this.#socket, id);
  }
  /**
   * A server answers a request that the client has not made.
   * @param to the stream of another request.
   * @returns as `request`
   */
  promise(to: number, headers: Block, options: number): Http2Stream | number {
    const id = this.transport.sender.promise(to, blockOf(headers));
    this.transport.schedule();
    return id < 0 ? id : this.#add(id, options);
  }
  forgets(stream: Http2Stream): void {
    this.transport.forgets(stream);
    this.#streams.delete(stream.id());
  }

  /** @param callback is told that they are accepted. @returns false: too many are not */
  settings(callback: Unacknowledged['notify']): boolean {
    if (!this.#asks(this.#settings, this.connection.limits.settingsMax, callback)) return false;
    const payload = Buffer.from(this.library.packSettings());
    for (const [id, value] of changesIn(payload)) if (isCustom(id)) this.#ownCustom.set(id, value);
    this.transport.sender.settings(payload);
    this.transport.schedule();
    return true;
  }
  ping(payload: ArrayBufferView | undefined, callback: Unacknowledged['notify']): boolean {
    if (!this.#asks(this.#pings, this.connection.limits.pingsMax, callback)) return false;
    const time = new Float64Array([this.around.guest.nowUs()]);
    this.transport.sender.ping(copyOf(payload ?? time));
    this.transport.schedule();
    return true;
  }
  #asks(asked: Unacknowledged[], most: number, notify: Unacknowledged['notify']): boolean {
    if (asked.length < most) return asked.push({ sinceUs: this.around.guest.nowUs(), notify }) > 0;
    notify(false, 0);
    return false;
  }
  goaway(code: number, lastId: number, data?: ArrayBufferView): void {
    this.transport.sender.goaway(code, lastId, data === undefined ? Buffer.alloc(0) : copyOf(data));
    this.transport.schedule();
  }
  altsvc(id: number, origin: string, service: string): void {
    const payload = Buffer.concat([textsOf([origin]), Buffer.from(service, 'latin1')]);
    this.transport.sender.say(ALTSVC, id, payload);
    this.transport.schedule();
  }
  /** @param origins each with a NUL after it */
  origin(origins: string): void {
    this.transport.sender.say(ORIGIN, 0, textsOf(origins.split('\0').slice(0, -1)));
    this.transport.schedule();
  }

  setGracefulClose(): void {
    this.#closesGracefully = true;
  }
  hasPendingData(): boolean {
    return this.transport.isBusy;
  }
  destroy(code: number | undefined, isSocketClosed: boolean): void {
    if (this.transport.isClosing) return;
    this.transport.close(code ?? 0, isSocketClosed);
    const pings = this.#pings.splice(0);
    if (pings.length > 0)
      this.transport.later(() => pings.forEach((ping) => ping.notify(false, this.#msSince(ping))));
  }
  protected override closes(): void {}

  /* What the program asks and sets. Node's library reads the answers in its arrays. */

  localSettings(): void {
    showIn(this.library.settingsBuffer, this.connection.local, [...this.#ownCustom]);
  }
  remoteSettings(): void {
    const known = [...this.#custom].filter((one): one is [number, number] => one[1] !== null);
    showIn(this.library.settingsBuffer, this.connection.remote, known);
  }
  setLocalWindowSize(size: number): number {
    const { receiving } = this.connection;
    const more = size - receiving.size;
    receiving.resize(size);
    this.transport.sender.update(0, more);
    this.transport.schedule();
    return 0;
  }
  setNextStreamID(id: number): boolean {
    const { connection } = this;
    const isNew = id >= connection.nextId && connection.isOwn(id);
    if (isNew) connection.nextId = id;
    return isNew;
  }
  refreshState(): void {
    const { receiving, nextId, lastTaken, window, remote, local } = this.connection;
    const { size, received } = receiving;
    this.library.sessionState.set([
      ...[size, Math.max(0, received), nextId, size - received, lastTaken, window],
      ...[this.transport.sender.waiting, remote.headerTableSize, local.headerTableSize],
    ]);
  }
  updateChunksSent(): number {
    this.chunksSentSinceLastWrite = this.transport.writes;
    return this.transport.writes;
  }
}

/** The program may change the data later, or look at its buffer. */
function copyOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Buffer {
  return Buffer.from(buffer.slice(byteOffset, byteOffset + byteLength) as ArrayBuffer);
}
