/** Collects the whole requests that a client sends on one connection of HTTP/1 or HTTP/2. */
import { isStartOfHttp } from './http-messages.ts';
import { DATA, END_STREAM, FrameReader, HEADERS, PREFACE } from './http2-frames.ts';
import { headersIn } from './http2-message.ts';

/** Texts have one character for each byte. */
export interface WholeRequest {
  readonly version: 1 | 2;
  readonly method: string;
  readonly target: string;
  /** With names in lower case. Those that only frame the message are left out. */
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string;
}

const FRAMING = /^(content-length|transfer-encoding|connection|keep-alive|expect|:method|:path)$/;
const END_OF_HEAD = '\r\n\r\n';

export class WholeRequests {
  #protocol: 1 | 2 | 'other' | null = null;
  #text = '';
  readonly #frames = new FrameReader();
  /** The requests of HTTP/2 that have not ended, by their streams. */
  readonly #streams = new Map<number, WholeRequest>();

  /** @returns the requests that this data completes */
  read(data: Uint8Array): WholeRequest[] {
    if (data.length === 0) return [];
    if (this.#protocol === null && PREFACE.equals(data.subarray(0, PREFACE.length))) {
      this.#protocol = 2;
      return this.#readFrames(data.subarray(PREFACE.length));
    }
    this.#protocol ??= isStartOfHttp(data) ? 1 : 'other';
    if (this.#protocol === 'other') return [];
    return this.#protocol === 1 ? this.#readText(data) : this.#readFrames(data);
  }

  #readText(data: Uint8Array): WholeRequest[] {
    this.#text += Buffer.from(data).toString('latin1');
    const requests: WholeRequest[] = [];
    for (let end; (end = this.#text.indexOf(END_OF_HEAD)) >= 0;) {
      const [first = '', ...lines] = this.#text.slice(0, end).split('\r\n');
      const [method = '', target = ''] = first.split(' ');
      const headers = lines.map((line) => {
        const colon = line.indexOf(':');
        return [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()] as const;
      });
      const named = new Map(headers);
      if (named.has('upgrade')) {
        this.#protocol = 'other';
        break;
      }
      const rest = this.#text.slice(end + END_OF_HEAD.length);
      const body = named.has('transfer-encoding')
        ? chunkedBody(rest)
        : sizedBody(rest, Number(named.get('content-length') ?? 0));
      if (body === null) break;
      this.#text = rest.slice(body.length);
      requests.push({ version: 1, method, target, headers: withoutFraming(headers), body: body.text });
    }
    return requests;
  }

  #readFrames(data: Uint8Array): WholeRequest[] {
    this.#frames.add(data);
    const requests: WholeRequest[] = [];
    for (let frame; (frame = this.#frames.next()) !== null;) {
      const { type, id, flags, payload } = frame;
      if (type !== HEADERS && type !== DATA) continue;
      const text = payload.toString('latin1');
      const begun = this.#streams.get(id) ?? headOfHttp2(text);
      const request = type === DATA ? { ...begun, body: begun.body + text } : begun;
      this.#streams.set(id, request);
      if ((flags & END_STREAM) !== 0 && this.#streams.delete(id)) requests.push(request);
    }
    return requests;
  }
}

function headOfHttp2(block: string): WholeRequest {
  const { list = [] } = headersIn(block) ?? {};
  const headers = list.flatMap((name, i) => (i % 2 === 0 ? [[name, list[i + 1]!] as const] : []));
  const named = new Map(headers);
  const [method = '', target = ''] = [named.get(':method'), named.get(':path')];
  return { version: 2, method, target, headers: withoutFraming(headers), body: '' };
}

function withoutFraming(headers: WholeRequest['headers']): WholeRequest['headers'] {
  return headers.filter(([name]) => !FRAMING.test(name));
}

/** Null: it is not complete. `length` counts its bytes on the wire. */
type Body = { readonly text: string; readonly length: number } | null;

function sizedBody(rest: string, length: number): Body {
  return rest.length < length ? null : { text: rest.slice(0, length), length };
}

export function chunkedBody(rest: string): Body {
  let text = '';
  for (let at = 0; ;) {
    const lineEnd = rest.indexOf('\r\n', at);
    if (lineEnd < 0) return null;
    const size = Number.parseInt(rest.slice(at, lineEnd), 16) || 0;
    if (size === 0) {
      const end = rest.indexOf(END_OF_HEAD, lineEnd);
      return end < 0 ? null : { text, length: end + END_OF_HEAD.length };
    }
    text += rest.slice(lineEnd + 2, lineEnd + 2 + size);
    at = lineEnd + 2 + size + 2;
  }
}
