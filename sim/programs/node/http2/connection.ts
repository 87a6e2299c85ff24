/**
 * One end of an HTTP/2 connection knows its streams, the settings of both ends, and how much each may send.
 */
import type { Buffer } from 'node:buffer';
import type { Headers } from '../../wire/http2-message.ts';
import { BodyCheck } from '../../wire/http2-message.ts';
import { NO_ERROR, REFUSED_STREAM } from './codes.ts';
import type { Limits } from './library.ts';
import type { Change } from './settings.ts';
import { initialSettings } from './settings.ts';
import { CONNECTION_WINDOW, Receiving } from './windows.ts';

/**
 * Kinds of headers, as Node's library calls them: of a request, of its response, of the response to a
 * promised request, or later ones.
 */
export type Category = 0 | 1 | 2 | 3;

/** The data that a stream sends in one frame. */
export interface Piece {
  readonly chunks: readonly Uint8Array[];
  /** There is no more, except perhaps trailers. */
  readonly isLast: boolean;
  readonly hasTrailers: boolean;
}
/** @returns null: it has nothing now, and resumes later */
export type Source = (bytesMax: number) => Piece | null;

/** Called when something happened on the connection. */
export interface Events {
  /** The other end begins a stream. @returns false: it is refused */
  opens(id: number, headers: Headers): boolean;
  headers(id: number, category: Category, flags: number, headers: Headers): void;
  /** Call `used` after using the data. */
  data(id: number, data: Buffer): void;
  /** The other end sends no more. */
  ended(id: number): void;
  closed(id: number, code: number): void;
  /** @param changes null: the other end has accepted the oldest settings that were sent */
  settings(changes: readonly Change[] | null): void;
  ping(isAnswer: boolean, payload: Buffer): void;
  goaway(code: number, lastId: number, data: Buffer): void;
  altsvc(id: number, origin: string, service: string): void;
  origin(origins: readonly string[]): void;
  notSent(id: number, type: number, error: number): void;
  /** The other end does not keep to the protocol. */
  failed(error: number): void;
}

export interface StreamState {
  readonly id: number;
  /** How much may be sent. */
  window: number;
  readonly receiving: Receiving;
  readonly body: BodyCheck;
  source: Source | null;
  /** The other end has sent headers. */
  hasHeaders: boolean;
  hasSentAll: boolean;
  hasReceivedAll: boolean;
  /** The stream is being reset, so nothing else is sent. */
  isClosing: boolean;
}

export class Connection {
  readonly isServer: boolean;
  readonly limits: Limits;
  readonly events: Events;
  readonly local = initialSettings();
  readonly remote = initialSettings();
  /** Settings that the other end has not accepted yet. */
  readonly changes: (readonly Change[])[] = [];
  readonly streams = new Map<number, StreamState>();
  /** Streams with data to send take turns. */
  readonly ready = new Set<StreamState>();
  /** How much may be sent on all streams together. */
  window = CONNECTION_WINDOW;
  readonly receiving = new Receiving(CONNECTION_WINDOW);
  /** The next stream of this end, and the last one of the other end that was accepted. */
  nextId: number;
  lastTaken = 0;
  /** Whether this end sends its headers in HPACK, which a Go program needs. A server follows its client. */
  usesHpack = false;
  sentGoaway = false;
  gotGoaway = false;
  /** This end's last frame waits to be sent, and was sent. */
  isEnding = false;
  isOver = false;

  constructor(isServer: boolean, limits: Limits, events: Events) {
    this.isServer = isServer;
    this.limits = limits;
    this.events = events;
    this.nextId = isServer ? 2 : 1;
    this.remote.maxConcurrentStreams = limits.peerStreamsMax;
  }

  isOwn(id: number): boolean {
    return id % 2 === (this.isServer ? 0 : 1);
  }
  /** @param own those that this end has begun */
  countOf(own: boolean): number {
    let count = 0;
    for (const id of this.streams.keys()) if (this.isOwn(id) === own) count += 1;
    return count;
  }

  /** @param isToHead whether its request has the method HEAD */
  open(id: number, isToHead: boolean): StreamState {
    const stream: StreamState = {
      id,
      window: this.remote.initialWindowSize,
      receiving: new Receiving(this.local.initialWindowSize),
      body: new BodyCheck(isToHead),
      source: null,
      hasHeaders: false,
      hasSentAll: false,
      hasReceivedAll: false,
      isClosing: false,
    };
    this.streams.set(id, stream);
    return stream;
  }
  /** One end has sent all. */
  ended(stream: StreamState): void {
    if (stream.hasSentAll && stream.hasReceivedAll && !stream.isClosing) this.close(stream.id, NO_ERROR);
  }
  close(id: number, code: number): void {
    const stream = this.streams.get(id);
    if (stream === undefined) return;
    this.events.closed(id, code);
    this.streams.delete(id);
    this.ready.delete(stream);
  }
  /**
   * The end that got them does not handle streams after this one.
   * @param own those that this end has begun
   */
  closeAfter(lastId: number, own: boolean): void {
    for (const id of [...this.streams.keys()])
      if (id > lastId && this.isOwn(id) === own) this.close(id, REFUSED_STREAM);
  }
}
