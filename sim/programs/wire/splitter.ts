/** Recognises the protocol of a connection, and splits what its ends write into parts. */
import { joined } from './bytes.ts';
import { formatChunk } from './format.ts';
import type { Exchange } from './http-messages.ts';
import { HttpMessages, isStartOfHttp } from './http-messages.ts';
import { isStartOfHttp2 } from './http2-frames.ts';
import { formatHttp2, Http2Texts } from './http2.ts';
import type { Part } from './part.ts';
import type { NamedProtocol, Protocol } from './protocol.ts';
import { WebSocketMessages } from './websocket.ts';

const BYTES_MAX = 2_000;

export class Splitter {
  readonly #protocols: readonly NamedProtocol[];
  /** Null until the first bytes have come. */
  #first: 'http' | 'other' | null = null;
  /** Set if the first bytes are those of a built-in server. */
  #server: Protocol | undefined;
  readonly #exchange: Exchange = { methods: [], upgrade: null };
  /** The server's, then the client's. */
  readonly #http = [new HttpMessages(this.#exchange), new HttpMessages(this.#exchange)] as const;
  readonly #frames = [new WebSocketMessages(), new WebSocketMessages()] as const;
  /** Set if a program speaks HTTP/2 on a plain socket, as Go does. */
  #http2: readonly [Http2Texts, Http2Texts] | undefined;

  /** @param protocols those that it knows beside HTTP */
  constructor(protocols: readonly NamedProtocol[] = []) {
    this.#protocols = protocols;
  }

  get protocol(): 'http' | 'websocket' | 'other' {
    return this.#exchange.upgrade ?? this.#first ?? 'other';
  }

  /** Whether one end speaks HTTP/2 on a plain socket. */
  get hasOwnHttp2(): boolean {
    return this.#http2 !== undefined;
  }

  /** Whether a built-in server tells the requests in it, and leaves out those of its handshake. */
  get hasHandshake(): boolean {
    return this.#server?.formatUnreported !== undefined;
  }

  split(isClient: boolean, chunks: readonly Uint8Array[]): readonly Part[] {
    const data = joined(chunks);
    if (data.length === 0) return [];
    if (this.#first === null) this.#recognise(data);
    const side = isClient ? 1 : 0;
    const parts = this.protocol === 'http' ? this.#http[side].read(data) : [];
    // Another protocol may begin right after the head that agrees to it.
    const at = parts.at(-1)?.to ?? 0;
    if (this.protocol === 'http' || at === data.length) return parts;
    const rest = data.subarray(at);
    const more: readonly Part[] =
      this.protocol === 'websocket'
        ? this.#frames[side].read(rest)
        : [{ form: 'bytes', from: 0, to: rest.length, text: this.#textOfWrite(rest, isClient) }];
    return [...parts, ...more.map((part) => ({ ...part, from: part.from + at, to: part.to + at }))];
  }

  #textOfWrite(data: Uint8Array, isClient: boolean): string {
    return this.#http2?.[isClient ? 1 : 0].format(data) ?? this.textOf(data, isClient);
  }

  /** A chunk that has no parts of its own. */
  textOf(data: Uint8Array, isClient: boolean): string {
    if (this.hasOwnHttp2) return formatHttp2(data) ?? formatChunk(data);
    const server = this.#server;
    if (server?.formatUnreported !== undefined) return server.formatUnreported(data, isClient);
    return server?.format(data.subarray(0, BYTES_MAX), isClient) || formatChunk(data);
  }

  #recognise(first: Uint8Array): void {
    this.#first = isStartOfHttp(first) ? 'http' : 'other';
    if (isStartOfHttp2(first)) this.#http2 = [new Http2Texts(), new Http2Texts()];
    else if (this.#first === 'other')
      this.#server = this.#protocols.find(({ protocol }) => protocol.recognises(first))?.protocol;
  }
}
