/** The preload with which `stormglass record` notes the requests that a Node process serves. */
import type * as Channels from 'node:diagnostics_channel';
import type * as Fs from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type * as Threads from 'node:worker_threads';
import type * as Zlib from 'node:zlib';

type OnRequest = (
  request: { raw: IncomingMessage },
  reply: { raw: ServerResponse },
  done: () => void,
) => void;
interface FastifyInstance {
  addHook(name: 'onRequest', hook: OnRequest): void;
}

/** It is CommonJS, because `--import` would change how Node loads the user's first file. */
export const hookText = `(${hook.toString()})(require, __dirname);\n`;

/** Appends one entry of HAR for each response to a file in the folder. It may use nothing outside itself. */
function hook(load: (id: string) => unknown, folder: string): void {
  const bytesMax = 1_000_000;
  const { appendFileSync } = load('node:fs') as typeof Fs;
  const source = `${process.pid}-${(load('node:worker_threads') as typeof Threads).threadId}`;
  /** Keeps what goes through these methods. */
  const tap = (stream: object, methods: readonly string[]): (() => Buffer | null) => {
    const chunks: Buffer[] = [];
    let size = 0;
    // With `inject()`, `end` passes its chunk to `write`.
    let hasEnded = false;
    const object = stream as { [method: string]: (...args: unknown[]) => unknown };
    for (const method of methods) {
      const original = object[method]!;
      object[method] = function (this: unknown, chunk, ...rest) {
        if (hasEnded) return original.call(this, chunk, ...rest);
        if ((typeof chunk === 'string' || ArrayBuffer.isView(chunk)) && size <= bytesMax) {
          const encoding = typeof rest[0] === 'string' ? (rest[0] as BufferEncoding) : undefined;
          chunks.push(Buffer.from(chunk as string, encoding));
          size += chunks.at(-1)!.length;
        }
        hasEnded = method === 'end';
        return original.call(this, chunk, ...rest);
      };
    }
    return () => (size > bytesMax ? null : Buffer.concat(chunks));
  };
  const contentOf = (bytes: Buffer, headers: readonly { name: string; value: string }[]) => {
    const { unzipSync, brotliDecompressSync } = load('node:zlib') as typeof Zlib;
    const packing = headers.find(({ name }) => /^content-encoding$/i.test(name))?.value ?? '';
    const unpack = packing === 'br' ? brotliDecompressSync : /gzip|deflate/.test(packing) ? unzipSync : null;
    const plain = unpack === null || bytes.length === 0 ? bytes : unpack(bytes);
    return { text: plain.toString('base64'), encoding: 'base64' };
  };
  const note = (request: IncomingMessage, response: ServerResponse): void => {
    const startedDateTime = new Date(performance.timeOrigin + performance.now()).toISOString();
    // Routers change the URL, and test runners fake the date.
    const { method, url, rawHeaders } = request;
    // Supertest takes a new port from the system for each request. Such ports begin here on all systems.
    const { localPort = Infinity } = request.socket;
    const origin = `http://localhost${localPort < 32_768 ? `:${localPort}` : ''}`;
    const sent = tap(request, ['push']);
    const answered = tap(response, ['write', 'end']);
    response.once('finish', () => {
      // Only this text also has the headers that were given to `writeHead`.
      const head = (response as { _header?: string })._header ?? '';
      const ofResponse = [...head.matchAll(/^([^:\s]+): (.*)$/gm)].map(([, name, value]) => ({
        name: name!,
        value: value!,
      }));
      const ofRequest = rawHeaders.flatMap((name, i) =>
        i % 2 === 0 ? { name, value: rawHeaders[i + 1]! } : [],
      );
      try {
        const body = sent();
        const entry = {
          startedDateTime,
          _source: source,
          request: {
            method,
            url: origin + url,
            headers: ofRequest,
            postData: body && contentOf(body, ofRequest),
          },
          response: {
            status: body === null ? 0 : response.statusCode,
            headers: ofResponse,
            content: contentOf(answered() ?? Buffer.alloc(0), ofResponse),
          },
        };
        appendFileSync(`${folder}/${source}.jsonl`, `${JSON.stringify(entry)}\n`);
      } catch {
        // The recording has ended, or a body is damaged. The application must not notice.
      }
    });
  };
  const { subscribe } = load('node:diagnostics_channel') as typeof Channels;
  subscribe('http.server.request.start', (message) => {
    const { request, response } = message as { request: IncomingMessage; response: ServerResponse };
    note(request, response);
  });
  // The requests of Fastify's `inject()` pass no server.
  subscribe('fastify.initialization', (message) => {
    (message as { fastify: FastifyInstance }).fastify.addHook('onRequest', ({ raw }, reply, done) => {
      if ('_lightMyRequest' in raw) note(raw, reply.raw);
      done();
    });
  });
}
