/** Turns the bytes of bodies and messages into JSON values, or says why it cannot. */
import { isUtf8 } from 'node:buffer';
import { JsonObjects } from '../../../sim/programs/wire/json-objects.ts';
import { messagePackIn, taggedMessagePackIn } from '../../../sim/programs/wire/message-pack.ts';
import type { Payload } from '../../../sim/programs/wire/payload.ts';
import { FRAMING_MAX } from '../../../sim/programs/wire/payloads.ts';
import { parsed, type Decoded } from './decoded.ts';
import type { GoDecoder } from './go-decoder.ts';
import type { DecodeGrpc } from './protobuf.ts';
import { hasPlaceholder, isOfEngineIo, SocketIoPackets } from './socket-io.ts';

const utf8 = new TextDecoder();
/** A text of this size may be a greeting or a ping, but it has no room for entries. */
const SIGNAL_BYTES_MAX = 40;

export class Decoder {
  readonly #socketIo = new SocketIoPackets();
  readonly #decodeGrpc: DecodeGrpc;
  readonly #go: GoDecoder | undefined;

  constructor(decodeGrpc: DecodeGrpc, go?: GoDecoder) {
    this.#go = go;
    this.#decodeGrpc = decodeGrpc;
  }

  /** Empty if the rest of the message is still to come, or if it is known to say nothing about Raft. */
  read(payload: Payload, from: number, connection: string): Decoded[] {
    const { data: bytes, route, transport, isResponse, isCompressed } = payload;
    if (isCompressed === true) return [{ bytes, failure: 'the compression is neither gzip nor deflate' }];
    const ofGo = this.#go?.read(payload) ?? null;
    if (ofGo !== null) return ofGo;
    const ofGrpc = transport === 'gRPC' ? this.#decodeGrpc(payload) : null;
    if (ofGrpc?.json !== undefined) return [ofGrpc];
    const text = utf8.decode(bytes);
    const packets = this.#socketIo.read(payload, text, from, connection);
    if (packets !== null) return packets;
    const json = parsed(text);
    if (json !== undefined) return [{ bytes, json }];
    const packed = messagePackIn(bytes);
    if (packed !== null)
      return packed.map(({ value, data }) => ({ bytes: data, json: value, isPacked: true }));
    if (ofGrpc !== null) return [ofGrpc];
    const tagged = taggedIn(bytes);
    if (tagged !== null) return tagged;
    if (transport === 'HTTP' && !isResponse) {
      const form = text === '' ? (route.split('?')[1] ?? '') : text;
      if (/^[\w%[\]]+=/.test(form)) return [{ bytes, json: Object.fromEntries(new URLSearchParams(form)) }];
    }
    return framedJsonIn(payload, text);
  }
}

/** Null unless all of the bytes are messages of MessagePack that follow a tag, such as a type byte. */
export function taggedIn(bytes: Uint8Array): Decoded[] | null {
  const messages = taggedMessagePackIn(bytes)?.map(({ value, data, tag }): Decoded => {
    const prefix = tag.join(' ');
    return { bytes: data, json: value, isPacked: true, tag: prefix, address: { prefix } };
  });
  return messages ?? null;
}

/** Decodes the JSON objects that were cut from a write of raw TCP. */
export function objectsIn(write: Uint8Array, cut: readonly Uint8Array[]): Decoded[] {
  const rest = cut.reduce((left, { length }) => left - length, write.length);
  const around = rest > FRAMING_MAX * cut.length ? { within: write } : {};
  return cut.map((bytes) => {
    const json = parsed(utf8.decode(bytes));
    return json === undefined
      ? { bytes, failure: 'the JSON is invalid', ...around }
      : { bytes, json, ...around };
  });
}

/** Whether a text without JSON may be a request of Raft, as in base64. A response may be an error page. */
function mayEncodeRequest({ data, route, isResponse }: Payload): boolean {
  return data.length > SIGNAL_BYTES_MAX && !isResponse && !isOfEngineIo(route.split('?')[1] ?? '');
}

/** The JSON objects within a framing that is not known, such as lines or lengths. */
export function framedJsonIn(payload: Payload, text = utf8.decode(payload.data)): Decoded[] {
  const { data: bytes } = payload;
  if (hasPlaceholder(text))
    return [{ bytes, failure: 'a binary packet of Socket.IO has an unknown framing' }];
  const objects = new JsonObjects();
  const found = objects.read(bytes);
  const values = found.map(({ data }) => parsed(utf8.decode(data)));
  if (found.length === 0 && (isBinary(bytes) || (!objects.isWithinObject && mayEncodeRequest(payload))))
    return [{ bytes, failure: 'the encoding is not JSON, MessagePack or gRPC' }];
  if (values.includes(undefined) || objects.isWithinObject)
    return [{ bytes, failure: 'the JSON is invalid' }];
  if (found.length === 0) return [{ bytes }];
  const prefixes = found.map(({ data, to }, at) => bytes.subarray(found[at - 1]?.to ?? 0, to - data.length));
  // The JSON may be only a header, whose commands point into the data beside it.
  const unread = [...prefixes.filter(isBinary), bytes.subarray(found.at(-1)?.to)];
  if (unread.some(({ length }) => length > FRAMING_MAX))
    return [{ bytes, failure: 'only a part of the message is JSON' }];
  return prefixes.map((before, at) => {
    const prefix = isBinary(before) ? before.join(' ') : utf8.decode(before).trim();
    return { bytes, json: values[at], address: { prefix } };
  });
}

function isBinary(bytes: Uint8Array): boolean {
  const TAB = 9;
  return !isUtf8(bytes) || bytes.some((byte) => byte < TAB);
}
