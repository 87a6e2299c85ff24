/** Splits one direction of an HTTP/1 connection into heads and pieces of bodies (RFC 9112). */
import { unzipSync } from 'node:zlib';
import { joined } from './bytes.ts';
import { asText, type Content, type Part } from './part.ts';

/** The two directions must know these facts about each other. */
export interface Exchange {
  /** The methods of the requests that have no answer yet. */
  readonly methods: string[];
  /** The protocol that has replaced HTTP. */
  upgrade: 'websocket' | 'other' | null;
}

const LINE_FEED = 10;
const HEADER_MAX = 80;
const decoder = new TextDecoder('latin1');
/** Headers that libraries set for every message. */
const usual = new RegExp(
  `^(${[
    'host|user-agent|accept(-.*)?|connection|keep-alive|date|server|vary|te|upgrade|transfer-encoding',
    'content-(length|type|encoding|language|security-policy)|sec-.*|x-powered-by',
    'access-control-.*|cross-origin-.*|x-content-type-options',
  ].join('|')})$`,
);

/** A weak ETag that a framework has computed from the body. */
const digest = /^W\/".{24,}"$/;

/** For a short line, this is several times faster than the decoder. */
function latin1(bytes: Uint8Array): string {
  return bytes.length > 1_000
    ? decoder.decode(bytes)
    : (Reflect.apply(String.fromCharCode, null, bytes) as string);
}

export function isStartOfHttp(data: Uint8Array): boolean {
  return /^[A-Z-]{3,12} \S+ HTTP\/1\.[01]\r\n/.test(decoder.decode(data.subarray(0, 16_384)));
}

export class HttpMessages {
  readonly #exchange: Exchange;
  readonly #content: Content;
  /** `size`, `gap` and `trailers` are lines of a chunked body. */
  #state: 'head' | 'body' | 'size' | 'chunk' | 'gap' | 'trailers' = 'head';
  /** The bytes that the body or the chunk still has. */
  #left = 0;
  #line = '';
  #head: string[] = [];
  /** The bytes of the head so far. */
  #headBytes = 0;
  /** The pieces of a compressed body; null: it is plain. */
  #packed: Uint8Array[] | null = null;

  constructor(exchange: Exchange, content: Content = asText) {
    this.#exchange = exchange;
    this.#content = content;
  }

  /** Stops after a head that switches the protocol. */
  read(data: Uint8Array): Part[] {
    const parts: Part[] = [];
    let body: Uint8Array[] = [];
    const endPiece = (to: number, isLast: boolean): void => {
      const content = this.#contentOf(joined(body), isLast);
      parts.push(Object.assign({ form: 'body', from: parts.at(-1)?.to ?? 0, to, isLast } as const, content));
      body = [];
    };
    for (let at = 0; at < data.length && this.#exchange.upgrade === null;) {
      const state = this.#state;
      if (state === 'body' || state === 'chunk') {
        const piece = data.subarray(at, at + this.#left);
        body.push(piece);
        at += piece.length;
        this.#left -= piece.length;
        if (this.#left === 0) this.#state = state === 'body' ? 'head' : 'gap';
      } else {
        const end = data.indexOf(LINE_FEED, at) + 1 || data.length;
        this.#line += latin1(data.subarray(at, end));
        if (state === 'head') this.#headBytes += end - at;
        at = end;
        const head = this.#line.endsWith('\n') ? this.#endLine() : null;
        if (head !== null) parts.push(Object.assign(head, { from: at - this.#headBytes, to: at }));
        if (head !== null) this.#headBytes = 0;
      }
      if (state !== 'head' && this.#state === 'head') endPiece(at, true);
    }
    if (body.length > 0) endPiece(data.length, false);
    return parts;
  }

  /** A compressed body can be read only at its end. */
  #contentOf(piece: Uint8Array, isLast: boolean): ReturnType<Content> {
    if (this.#packed === null) return this.#content(piece);
    this.#packed.push(piece);
    if (!isLast) return { text: '' };
    const packed = joined(this.#packed);
    try {
      return this.#content(unzipSync(packed));
    } catch {
      return this.#content(packed);
    }
  }

  /** @returns the head that the line completes */
  #endLine(): Omit<Part, 'from' | 'to'> | null {
    const line = this.#line.trimEnd();
    this.#line = '';
    if (this.#state === 'gap') this.#state = 'size';
    else if (this.#state === 'size') {
      this.#left = Math.max(0, Number.parseInt(line, 16) || 0);
      this.#state = this.#left === 0 ? 'trailers' : 'chunk';
    } else if (this.#state === 'trailers') this.#state = line === '' ? 'head' : 'trailers';
    else if (line !== '') this.#head.push(line);
    else if (this.#head.length > 0) return this.#endHead();
    return null;
  }

  #endHead(): Omit<Part, 'from' | 'to'> {
    const [first = '', ...lines] = this.#head.splice(0);
    const fields = lines.map((line) => {
      const colon = line.includes(':') ? line.indexOf(':') : line.length;
      return [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()] as const;
    });
    const valueOf = (name: string): string | undefined => fields.find(([one]) => one === name)?.[1];
    const status = /^HTTP\/\S+ (\d+)/.exec(first)?.[1];
    const { methods } = this.#exchange;
    if (status === undefined) methods.push(first.split(' ')[0]!);
    const method = status === undefined || status.startsWith('1') ? undefined : methods.shift();
    if (status === '101' || (method === 'CONNECT' && status === '200'))
      this.#exchange.upgrade = /websocket/i.test(valueOf('upgrade') ?? '') ? 'websocket' : 'other';
    const mayHaveBody = method !== 'HEAD' && !/^(1..|204|304)$/.test(status ?? '');
    // An answer without a length ends with its connection.
    this.#left = Number(valueOf('content-length') ?? (status === undefined ? 0 : Infinity));
    if (mayHaveBody && /chunked/i.test(valueOf('transfer-encoding') ?? '')) this.#state = 'size';
    else if (mayHaveBody && this.#left > 0) this.#state = 'body';
    this.#packed = /^(gzip|deflate)$/.test(valueOf('content-encoding') ?? '') ? [] : null;
    const headers = (this.#content === asText ? fields : [])
      .filter(([name, value]) => !usual.test(name) && value.length <= HEADER_MAX && !digest.test(value))
      .map(([name, value]) => `${name}: ${value}`)
      .join(', ');
    const text = first.replace(/^HTTP\/\S+ | HTTP\/\S+$/, '');
    const isLast = this.#state === 'head';
    return headers === '' ? { form: 'head', text, isLast } : { form: 'head', text, headers, isLast };
  }
}
