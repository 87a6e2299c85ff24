/** In a recorded run, notes the requests that servers take. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { causeWithId, idOfCause } from '../../../core/text/causes.ts';
import { describeHttp, isIdempotencyHeader } from '../../../core/text/shapes.ts';
import { joined } from '../wire/bytes.ts';
import { formatBytes } from '../wire/format.ts';
import { formatHttp2, streamsWithHeaders } from '../wire/http2.ts';
import type { Guest } from '../program/guest.ts';
import type { Mark } from './conversation.ts';
import { handlerBegins } from './handlers.ts';
import type { Note } from './notes.ts';
import { currentWriter, plainOrigin } from './origins.ts';
import { contexts, currentRequest, isRecorded, note, numberOf } from './tracing.ts';
import type { Trail } from './trail.ts';
import { trailOf } from './trail.ts';

type Content = Omit<Note<'requestTaken'>, 'kind' | 'request' | 'cause' | 'causedBy' | 'from' | 'place'>;

/** Reports compare whole requests, and show them. */
const REQUEST_MAX = 2_000;

/** @param mark of the write that sent it. @returns its id */
export function noteRequest(guest: Guest, trail: Trail, mark: Mark | undefined, content: Content): string {
  const { peer } = trail;
  const via = trail.conversation!.name;
  const request = numberOf(guest);
  const cause = mark?.request ?? idOfCause({ kind: 'boot', host: peer, boot: 0 });
  const causedBy = causeWithId(cause);
  const place = mark?.writer?.place ?? '';
  const stack = trail.conversation!.headStack ?? mark?.writer?.stack;
  const origin = { cause, causedBy, from: peer, place, via, ...(stack !== undefined && { stack }) };
  note(guest, { kind: 'requestTaken', request, ...origin, ...content });
  return request;
}

/** A server has taken an HTTP request from a socket. Runs `work` as a part of it. */
export function serve<T>(guest: Guest, message: IncomingMessage, response: ServerResponse, work: () => T): T {
  const trail = trailOf(message.socket);
  if (trail?.conversation == null) return work();
  const line = `${message.method} ${message.url}`;
  const text = formatBytes(trail.data, true, [], REQUEST_MAX);
  const { rawHeaders } = message;
  const keyAt = rawHeaders.findIndex((name, i) => i % 2 === 0 && isIdempotencyHeader(name));
  const request = noteRequest(guest, trail, trail.peers.markAt(trail.read - 1), {
    // The head may have come in several chunks.
    ...httpContent(text.startsWith(`${message.method} `) ? text : line),
    ...(keyAt >= 0 && { idempotencyKey: rawHeaders[keyAt + 1]! }),
    ...(trail.isRecorded && { connection: trail.conversation.name }),
  });
  trail.answers = trail.exchange = request;
  handlerBegins(guest, request, response);
  return contexts.run({ request }, work);
}

/** The program sends a request on this stream of HTTP/2. */
export function sendsOnStream(guest: Guest, socket: object, stream: number): void {
  const streams = trailOf(socket)?.conversation?.streams;
  streams?.push({
    from: stream,
    request: currentRequest(guest),
    writer: isRecorded(guest) ? currentWriter(guest) : null,
  });
}

/** The program writes these frames of HTTP/2. */
export function sendsFrames(guest: Guest, trail: Trail | null, chunks: readonly Uint8Array[]): void {
  if (trail?.isRecorded !== true) return;
  const data = joined(chunks);
  for (const id of streamsWithHeaders(data)) {
    const text = formatHttp2(data, id);
    const stream = `${trail.conversation!.name} ${id}`;
    note(guest, {
      kind: 'headersPassed',
      stream,
      isClient: trail.isClient,
      how: 'sent',
      ...(text !== null && { text }),
    });
  }
}

/** The writes of a Go program are noted as plain data. Without this note, they would seem to be lost. */
export function readsFrames(guest: Guest, trail: Trail | null, data: Uint8Array): void {
  if (trail?.isRecorded !== true || !trail.conversation!.splitter.hasOwnHttp2) return;
  const { peers, isClient } = trail;
  peers.read += data.length;
  note(guest, { kind: 'dataRead', connection: trail.conversation!.name, isClient, to: peers.read });
}

/** The program has got headers on this stream of HTTP/2. */
export function readsHeaders(guest: Guest, socket: object, id: number): void {
  const trail = trailOf(socket);
  if (trail?.isRecorded !== true) return;
  const stream = `${trail.conversation!.name} ${id}`;
  note(guest, { kind: 'headersPassed', stream, isClient: trail.isClient, how: 'read' });
}

/** The program cancels its request on this stream. */
export function cancelsOnStream(guest: Guest, socket: object, stream: number): void {
  const name = trailOf(socket)?.conversation?.name;
  if (name !== undefined) note(guest, { kind: 'requestCancelled', stream: `${name} ${stream}` });
}

/** A server has taken a request from a stream of HTTP/2. @returns its id; null: the run is not recorded */
export function takesFromStream(
  guest: Guest,
  socket: object,
  stream: number,
  text: () => string,
  isClosed: () => boolean,
): string | null {
  const trail = trailOf(socket);
  if (trail?.conversation == null) return null;
  const { name, streams } = trail.conversation;
  const mark = streams.findLast(({ from }) => from <= stream);
  const request = noteRequest(guest, trail, mark, {
    ...httpContent(text()),
    stream: `${name} ${stream}`,
    ...(trail.isRecorded && { connection: name }),
  });
  if (mark?.writer != null) note(guest, { kind: 'requestTraced', request, ...plainOrigin(mark.writer) });
  handlerBegins(guest, request, {
    writableEnded: false,
    headersSent: false,
    get destroyed() {
      return isClosed();
    },
  });
  return request;
}

function httpContent(whole: string): Content {
  const text = whole.slice(0, REQUEST_MAX);
  return { protocol: 'http', text, values: [], facts: describeHttp(text) };
}
