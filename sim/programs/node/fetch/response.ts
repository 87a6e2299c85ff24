/** Converts responses of `node:http` to the `Response` of `fetch`. */
import type { IncomingMessage } from 'node:http';
import type { Duplex, Readable } from 'node:stream';
import { pipeline } from 'node:stream';
import type zlib from 'node:zlib';
import type { Guest } from '../../program/guest.ts';

/** Statuses without a body. */
const bodiless = new Set([101, 204, 205, 304]);

interface About {
  readonly url: URL;
  readonly redirected: boolean;
  readonly type: string;
}

export function responseOf(
  guest: Guest,
  answer: IncomingMessage,
  method: string,
  signal: AbortSignal | null,
  about: About,
): Response {
  const headers = new Headers();
  const { rawHeaders, statusCode = 200, statusMessage = '' } = answer;
  for (let i = 0; i < rawHeaders.length; i += 2) headers.append(rawHeaders[i]!, rawHeaders[i + 1]!);
  const isEmpty = method === 'HEAD' || bodiless.has(statusCode);
  if (isEmpty) answer.resume();
  const body = isEmpty ? null : streamOf(guest, decoded(guest, answer), signal);
  return described(new Response(body, { status: statusCode, statusText: statusMessage, headers }), about);
}

function described(response: Response, about: About): Response {
  return Object.defineProperties(response, {
    url: { value: about.url.href.replace(/#.*/, '') },
    redirected: { value: about.redirected },
    type: { value: about.type },
    clone: { value: () => described(Response.prototype.clone.call(response), about) },
  });
}

function decoded(guest: Guest, answer: IncomingMessage): Readable {
  const { 'content-encoding': encoding = '' } = answer.headers;
  // Most programs never load zlib.
  if (encoding === '') return answer;
  const codings = encoding.toLowerCase().split(/\s*,\s*/);
  const { createGunzip, createInflate, createBrotliDecompress, constants } = guest.builtin(
    'zlib',
  ) as typeof zlib;
  const flush = { flush: constants.Z_SYNC_FLUSH, finishFlush: constants.Z_SYNC_FLUSH };
  const decoders: { readonly [coding: string]: () => Duplex } = {
    gzip: () => createGunzip(flush),
    'x-gzip': () => createGunzip(flush),
    deflate: () => createInflate(flush),
    br: () => createBrotliDecompress(),
  };
  let stream: Readable = answer;
  for (const coding of codings.reverse()) {
    const decode = decoders[coding];
    // The stream itself reports its errors.
    if (decode !== undefined) stream = pipeline(stream, decode(), () => {}) as Duplex;
  }
  return stream;
}

/** Not `Readable.toWeb`, whose result for an aborted response depends on the version of Node. */
function streamOf({ program }: Guest, answer: Readable, signal: AbortSignal | null): ReadableStream {
  const broken = (cause: Error): Error =>
    program.isTab === true
      ? new TypeError('network error')
      : new TypeError('terminated', { cause: otherSideClosed(cause) });
  let isCancelled = false;
  return new ReadableStream(
    {
      start(controller) {
        answer.on('data', (chunk: Buffer) => {
          if (isCancelled) return;
          controller.enqueue(new Uint8Array(chunk));
          if ((controller.desiredSize ?? 0) <= 0) answer.pause();
        });
        answer.on('end', () => isCancelled || controller.close());
        answer.on('error', (cause) =>
          controller.error(signal?.aborted === true ? signal.reason : broken(cause)),
        );
      },
      pull: () => void answer.resume(),
      cancel() {
        isCancelled = true;
        answer.destroy();
      },
    },
    { highWaterMark: 16 },
  );
}

/** The error of `fetch` for a connection that `node:http` reports as hung up. */
export function otherSideClosed(error: Error): Error {
  if (!/^(socket hang up|aborted)$/.test(error.message)) return error;
  return Object.assign(new Error('other side closed'), { name: 'SocketError', code: 'UND_ERR_SOCKET' });
}
