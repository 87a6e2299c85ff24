/** Frames of HTTP/2 in readable form. */
import { STATUS_CODES } from 'node:http';
import { withBody } from '../../../core/text/status-line.ts';
import { formatGrpc } from './grpc.ts';
import type { Frame } from './http2-frames.ts';
import {
  ALTSVC,
  DATA,
  FrameReader,
  GOAWAY,
  hasPreface,
  HEADERS,
  ORIGIN,
  PING,
  PRIORITY,
  PUSH_PROMISE,
  RST_STREAM,
  SETTINGS,
  WINDOW_UPDATE,
  withoutPreface,
} from './http2-frames.ts';
import { headersIn } from './http2-message.ts';
import { FrameUnpacker } from './http2-unpacker.ts';

/** Names of frames that belong to no message. */
const names: { readonly [type: number]: string } = {
  [PRIORITY]: 'PRIORITY',
  [RST_STREAM]: 'RST_STREAM',
  [SETTINGS]: 'SETTINGS',
  [PING]: 'PING',
  [GOAWAY]: 'GOAWAY',
  [WINDOW_UPDATE]: 'WINDOW_UPDATE',
  [PUSH_PROMISE]: 'PUSH_PROMISE',
  [ALTSVC]: 'ALTSVC',
  [ORIGIN]: 'ORIGIN',
};
/** The part of a body that is shown. */
const TEXT_MAX = 2_000;
/** Longer frames are something else. */
const LENGTH_MAX = 2 ** 17;

/**
 * The first lines of all messages in the data, each with its body; or else the names of the frames. Null: it
 * is not HTTP/2.
 * @param only describes this stream
 */
export function formatHttp2(data: Uint8Array, only?: number): string | null {
  return formatFrames(readerOf(data), new FrameUnpacker(), only);
}

/** Follows one direction of a connection, because compressed headers refer to those of earlier writes. */
export class Http2Texts {
  readonly #reader = new FrameReader();
  readonly #unpacker = new FrameUnpacker();

  /** As `formatHttp2`, for the frames that end in this write. */
  format(data: Uint8Array): string | null {
    this.#reader.add(withoutPreface(data));
    return formatFrames(this.#reader, this.#unpacker) ?? (hasPreface(data) ? 'HTTP/2' : null);
  }
}

function formatFrames(reader: FrameReader, unpacker: FrameUnpacker, only?: number): string | null {
  const messages = new Map<number, string[]>();
  const others: string[] = [];
  for (let packed = reader.next(); packed !== null; packed = reader.next()) {
    const frame = unpacker.unpack(packed);
    if (frame === null) continue;
    const { type, id } = frame;
    const name = names[type];
    if (name !== undefined) others.push(name);
    else if ((type !== DATA && type !== HEADERS) || frame.payload.length > LENGTH_MAX) return null;
    else if (only === undefined || only === id) {
      const words = messages.get(id) ?? [];
      messages.set(id, words);
      words.push(formatPart(frame));
    }
  }
  const texts = [...messages.values()]
    .map(([head = '', ...rest]) => withBody(head, rest.join(' ')))
    .filter((text) => text !== '');
  if (texts.length > 0) return texts.join('; ');
  if (messages.size > 0) return 'END_STREAM';
  return others.length > 0 ? [...new Set(others)].join(', ') : null;
}

/** The ids of the streams for which this data has a frame of headers. */
export function streamsWithHeaders(data: Uint8Array): ReadonlySet<number> {
  const reader = readerOf(data);
  const ids = new Set<number>();
  for (let frame = reader.next(); frame !== null; frame = reader.next())
    if (frame.type === HEADERS) ids.add(frame.id);
  return ids;
}

function readerOf(data: Uint8Array): FrameReader {
  const reader = new FrameReader();
  reader.add(withoutPreface(data));
  return reader;
}

function formatPart({ type, payload }: Frame): string {
  if (type === DATA) {
    const text = formatGrpc(payload)?.slice(0, TEXT_MAX) ?? payload.toString('utf8', 0, TEXT_MAX);
    return text.replace(/[^\x20-\x7e\u00a0-\uffff]+/g, ' ').trim();
  }
  const { list } = headersIn(payload.toString('latin1')) ?? { list: [] };
  const all = new Map<string, string>();
  for (let i = 0; i < list.length; i += 2) all.set(list[i]!, list[i + 1]!);
  const status = all.get(':status');
  if (status !== undefined) return `${status} ${STATUS_CODES[status] ?? ''}`;
  // A single packet lacks the path if its sender refers to that of an earlier request.
  if (all.has(':method') || all.has(':path'))
    return `${all.get(':method') ?? '…'} ${all.get(':path') ?? '…'}`;
  // Trailers. Those of gRPC tell how a call ended.
  const ending = all.get('grpc-status') ?? '0';
  return ending === '0' ? '' : `grpc-status ${ending} ${unescaped(all.get('grpc-message') ?? '')}`;
}

function unescaped(text: string): string {
  return text.replace(/%([0-9a-f]{2})/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)));
}
