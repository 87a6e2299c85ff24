/**
 * Node's HTTP parser. Its list of connections reads the real clock, and is ordered by memory address. This
 * one uses the machine's clock, and the order in which connections came.
 */
import type { Binding } from '../../engine/binding.ts';
import { drain } from '../../engine/drain.ts';
import { HEADERS_MAX } from '../../engine/options.ts';
import type { Guest } from '../../program/guest.ts';
import type { Resource } from '../../program/leaks.ts';
import { trackResource, untrackResource } from '../../program/leaks.ts';
import { chunksOf, joinsChunks } from './body-chunks.ts';

type Callback = (...args: unknown[]) => unknown;

/** A parser's callbacks are properties with these numbers. */
interface Parser extends Resource {
  [event: number]: unknown;
  initialize(type: number, resource: object, ...more: unknown[]): void;
  execute(data: Buffer): unknown;
  remove(): void;
  unconsume(): void;
}

interface Numbers {
  readonly kOnMessageBegin: number;
  readonly kOnHeadersComplete: number;
  readonly kOnBody: number;
  readonly kOnMessageComplete: number;
}

/** The request that a connection receives. */
interface Receiving {
  /** When it began, or the connection; null: all is received. */
  sinceUs: number | null;
  hasHeaders: boolean;
}

/** @param guestOf returns the program that uses a parser now */
export function makeHttpParser(guestOf: () => Guest, real: Binding): Binding {
  const HTTPParser = real['HTTPParser'] as Numbers & (new () => Parser);
  const { kOnMessageBegin, kOnHeadersComplete, kOnBody, kOnMessageComplete } = HTTPParser;

  class ConnectionsList {
    readonly received = new Map<Parser, Receiving>();

    #those(are: (one: Receiving) => boolean): Parser[] {
      return [...this.received].filter(([, one]) => are(one)).map(([parser]) => parser);
    }
    all(): Parser[] {
      return this.#those(() => true);
    }
    idle(): Parser[] {
      return this.#those(({ sinceUs }) => sinceUs === null);
    }
    active(): Parser[] {
      return this.#those(({ sinceUs }) => sinceUs !== null);
    }
    /** Requests that take too long, which are no longer listed. A limit of 0: none. */
    expired(headersMs: number, requestMs: number): Parser[] {
      const isLate = (sinceUs: number, ms: number): boolean =>
        ms > 0 && guestOf().nowUs() - sinceUs > ms * 1000;
      const late = this.#those(
        ({ sinceUs, hasHeaders }) =>
          sinceUs !== null && ((!hasHeaders && isLate(sinceUs, headersMs)) || isLate(sinceUs, requestMs)),
      );
      for (const parser of late) this.received.get(parser)!.sinceUs = null;
      return late;
    }
  }

  class OwnParser extends HTTPParser {
    readonly #guest = guestOf();
    #list: ConnectionsList | null = null;
    readsItself = false;
    /** The bytes that are being parsed. */
    raw: Buffer | null = null;

    override initialize(type: number, resource: object, ...more: unknown[]): void {
      const [maxHeaderSize, lenient, list] = more;
      super.initialize(type, resource, maxHeaderSize || HEADERS_MAX, lenient);
      trackResource(this.#guest, this);
      this.#list = list instanceof ConnectionsList ? list : null;
      this.#list?.received.set(this, { sinceUs: this.#guest.nowUs(), hasHeaders: false });
    }
    override execute(data: Buffer): unknown {
      this.raw = data;
      const parsed = super.execute(data);
      this.raw = null;
      return parsed;
    }
    override remove(): void {
      this.#list?.received.delete(this);
      this.#list = null;
    }
    override close(): void {
      this.remove();
      untrackResource(this.#guest, this);
      super.close();
    }
    /** Node's parser reads from a server's socket by itself. Here, Node's library hands the data over. */
    consume(): void {
      this.readsItself = true;
    }
    override unconsume(): void {
      this.readsItself = false;
    }

    progress(event: number): void {
      const receiving = this.#list?.received.get(this);
      if (receiving === undefined) return;
      if (event === kOnMessageBegin) receiving.sinceUs = this.#guest.nowUs();
      if (event === kOnMessageComplete) receiving.sinceUs = null;
      receiving.hasHeaders = event === kOnHeadersComplete;
    }
  }
  // The native parser looks them up when something happens.
  const begins = function (this: OwnParser): void {
    this.progress(kOnMessageBegin);
  };
  Object.defineProperty(OwnParser.prototype, kOnMessageBegin, { get: () => begins, set() {} });
  for (const event of [kOnHeadersComplete, kOnMessageComplete])
    Object.defineProperty(OwnParser.prototype, event, {
      set(this: OwnParser, callback: Callback) {
        const value = function (this: OwnParser, ...args: unknown[]): unknown {
          this.progress(event);
          return Reflect.apply(callback, this, args);
        };
        Object.defineProperty(this, event, { value, writable: true, configurable: true });
      },
    });
  Object.defineProperty(OwnParser.prototype, kOnBody, {
    set(this: OwnParser, callback: Callback) {
      const value = function (this: OwnParser, body: Buffer): void {
        for (const chunk of joinsChunks && this.raw !== null ? chunksOf(body, this.raw) : [body]) {
          Reflect.apply(callback, this, [chunk]);
          // In Node, each part of a body is then an event of its own.
          if (this.readsItself) drain();
        }
      };
      Object.defineProperty(this, kOnBody, { value, writable: true, configurable: true });
    },
  });
  return { HTTPParser: OwnParser, ConnectionsList };
}
