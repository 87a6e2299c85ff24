/** Cuts what the two ends of a connection write into the units that programs send: bodies and messages. */
import { unzipSync } from 'node:zlib';
import { joined } from './bytes.ts';
import type { Broker } from './broker.ts';
import { etcdStreamAt, type EtcdStream } from './etcd-streams.ts';
import { GoStreams } from './go-streams.ts';
import { HttpMessages, isStartOfHttp, type Exchange } from './http-messages.ts';
import { DATA, END_STREAM, FrameReader, HEADERS, isStartOfHttp2, withoutPreface } from './http2-frames.ts';
import { headersIn, valueOf } from './http2-message.ts';
import { FrameUnpacker } from './http2-unpacker.ts';
import { JsonObjects } from './json-objects.ts';
import { messagePackIn } from './message-pack.ts';
import type { Content } from './part.ts';
import { eachWay, withoutExchange, type Payload, type Reader } from './payload.ts';
import { WebSocketMessages } from './websocket.ts';

/** Each message of gRPC follows a byte that says whether it is compressed, and four with its length. */
const GRPC_PREFIX = 5;
/** Shorter data outside of JSON is taken for framing, such as a length or a line break. */
export const FRAMING_MAX = 12;
const nothing = new Uint8Array();
const asBytes: Content = (data, isBinary = false) => ({ text: '', data, isBinary });

/** One connection. The first bytes decide its protocol. */
export class Payloads implements Reader {
  #reader: Reader | null;
  readonly #mayBeGo: boolean;

  /**
   * @param broker if its server is known to be one
   * @param mayBeGo whether to look for the protocols that only Go programs speak
   */
  constructor(broker?: Broker, mayBeGo = false) {
    this.#mayBeGo = mayBeGo;
    this.#reader = broker === undefined ? null : readerAt(broker);
  }

  read(isClient: boolean, data: Uint8Array): Payload[] {
    if (data.length === 0) return [];
    this.#reader ??= this.#readerFor(data);
    return this.#reader.read(isClient, data);
  }

  #readerFor(first: Uint8Array): Reader {
    if (isStartOfHttp2(first)) return new Http2();
    return isStartOfHttp(first) ? new Http(this.#mayBeGo) : rawReader('', this.#mayBeGo);
  }
}

/** @param route of the request that has upgraded the connection */
function rawReader(route: string, mayBeGo: boolean): Reader {
  return mayBeGo ? new GoStreams(new Raw(route)) : new Raw(route);
}

class Raw implements Reader {
  readonly #finders = eachWay(() => new JsonObjects());
  readonly #route: string;

  constructor(route: string) {
    this.#route = route;
  }

  read(isClient: boolean, data: Uint8Array): Payload[] {
    if (data.length === 0) return [];
    const finder = this.#finders(isClient);
    const write = { ...withoutExchange('TCP', data, data.length), route: this.#route };
    // A text within MessagePack may hold JSON, and any of its bytes may look like the start of an object.
    const beginsOutside = !finder.isWithinObject;
    if (beginsOutside && messagePackIn(data) !== null) return [write];
    const found = finder.read(data);
    const isOtherEncoding = found.length === 0 && !finder.isWithinObject && data.length > FRAMING_MAX;
    const isOnlyJson = beginsOutside && found[0]?.data.length === data.length;
    if (isOtherEncoding || isOnlyJson) return [write];
    const objects = found.map((one) => ({ ...write, data: one.data, end: one.to }));
    return [{ ...write, objects: objects.map((one) => one.data) }, ...objects];
  }
}

function readerAt(broker: Broker): Reader {
  const [ofClient, ofServer] = [broker.newReader(true), broker.newReader(false)];
  return {
    read: (isClient, data) =>
      (isClient ? ofClient : ofServer).read(data).map(({ words, to }) => ({
        ...withoutExchange('broker', words.at(-1) ?? nothing, to),
        ...(isClient && { command: broker.meaningOf(words) }),
      })),
  };
}

class Http implements Reader {
  readonly #exchange: Exchange = { methods: [], upgrade: null };
  readonly #ways = eachWay(() => ({
    http: new HttpMessages(this.#exchange, asBytes),
    frames: new WebSocketMessages(asBytes),
    body: [] as Uint8Array[],
    /** The number of whole messages so far. Responses come in the order of their requests. */
    count: 0,
  }));
  readonly #routes: string[] = [];
  readonly #mayBeGo: boolean;
  #raw: Reader | undefined;
  /** Set while the server sends a response that is a stream of etcd's messages. */
  #etcdStream: EtcdStream | null = null;

  constructor(mayBeGo: boolean) {
    this.#mayBeGo = mayBeGo;
  }

  read(isClient: boolean, data: Uint8Array): Payload[] {
    const way = this.#ways(isClient);
    const parts = this.#exchange.upgrade === null ? way.http.read(data) : [];
    const found: Payload[] = [];
    for (const { form, text, data: piece = nothing, to, isLast } of parts) {
      if (form === 'head' && isClient) this.#routes.push(text.slice(text.indexOf(' ') + 1));
      if (form === 'head' && !isClient && this.#mayBeGo)
        this.#etcdStream = text.startsWith('200') ? etcdStreamAt(this.#routes[way.count] ?? '') : null;
      if (isClient || this.#etcdStream === null) way.body.push(piece);
      else found.push(...this.#etcdStream.read(piece, to));
      if (isLast !== true) continue;
      const body = joined(way.body.splice(0));
      // An interim response, such as 100 Continue, comes before the real one.
      if (form === 'head' && text.startsWith('1')) continue;
      const route = this.#routes[way.count] ?? '';
      found.push({
        data: body,
        transport: 'HTTP',
        route,
        exchange: way.count,
        isResponse: !isClient,
        end: to,
      });
      way.count += 1;
    }
    if (this.#exchange.upgrade === null) return found;
    const from = parts.at(-1)?.to ?? 0;
    const later = this.#upgraded(isClient, data.subarray(from));
    return from === 0 ? later : later.map((one) => ({ ...one, end: from + one.end }));
  }

  #upgraded(isClient: boolean, data: Uint8Array): Payload[] {
    const route = this.#routes.at(-1) ?? '';
    if (this.#exchange.upgrade === 'other') {
      this.#raw ??= rawReader(route, this.#mayBeGo);
      return this.#raw.read(isClient, data);
    }
    return this.#ways(isClient)
      .frames.read(data)
      .flatMap(({ data: message, to, isBinary = false }) =>
        message ? { ...withoutExchange('WebSocket', message, to), route, isBinary } : [],
      );
  }
}

class Http2 implements Reader {
  readonly #ways = eachWay(() => ({
    frames: new FrameReader(),
    unpacker: new FrameUnpacker(),
    bodies: new Map<number, Uint8Array>(),
    /** By stream: the number of its messages so far. */
    counts: new Map<number, number>(),
  }));
  readonly #streams = new Map<number, { readonly route: string; readonly isGrpc: boolean }>();

  read(isClient: boolean, data: Uint8Array): Payload[] {
    const { frames, unpacker, bodies, counts } = this.#ways(isClient);
    const found: Payload[] = [];
    frames.add(withoutPreface(data));
    for (let frame = frames.next(); frame !== null; frame = frames.next()) {
      const plain = unpacker.unpack(frame);
      if (plain === null) continue;
      const { type, id, flags, payload } = plain;
      if (type === HEADERS && isClient) this.#begin(id, payload.toString('latin1'));
      const stream = this.#streams.get(id);
      if (type !== DATA || stream === undefined) continue;
      const body = joined([bodies.get(id) ?? nothing, payload]);
      const isLast = (flags & END_STREAM) !== 0;
      const { whole, rest } = stream.isGrpc ? grpcMessagesIn(body) : bodyIfEnded(body, isLast);
      if (rest.length > 0) bodies.set(id, rest);
      else bodies.delete(id);
      const transport = stream.isGrpc ? 'gRPC' : 'HTTP';
      const end = data.length - frames.length;
      const { route } = stream;
      for (const one of whole) {
        const place = counts.get(id) ?? 0;
        counts.set(id, place + 1);
        found.push({ ...one, transport, route, exchange: id, isResponse: !isClient, end, place });
      }
    }
    return found;
  }

  #begin(id: number, block: string): void {
    const headers = headersIn(block);
    if (headers === null || this.#streams.has(id)) return;
    const isGrpc = valueOf(headers, 'content-type')?.startsWith('application/grpc') === true;
    this.#streams.set(id, { route: valueOf(headers, ':path') ?? '', isGrpc });
  }
}

type Body = Pick<Payload, 'data' | 'isCompressed'>;

interface Cut {
  readonly whole: readonly Body[];
  readonly rest: Uint8Array;
}

function bodyIfEnded(body: Uint8Array, isLast: boolean): Cut {
  return isLast ? { whole: [{ data: body }], rest: nothing } : { whole: [], rest: body };
}

function grpcMessagesIn(body: Uint8Array): Cut {
  const whole: Body[] = [];
  let rest = body;
  while (rest.length >= GRPC_PREFIX) {
    const end = GRPC_PREFIX + new DataView(rest.buffer, rest.byteOffset).getUint32(1);
    if (end > rest.length) break;
    const data = rest.subarray(GRPC_PREFIX, end);
    whole.push(rest[0] === 0 ? { data } : decompressed(data));
    rest = rest.subarray(end);
  }
  return { whole, rest };
}

function decompressed(data: Uint8Array): Body {
  try {
    return { data: unzipSync(data) };
  } catch {
    return { data, isCompressed: true };
  }
}
