/** The preload with which `stormglass record` notes the requests that a Node process serves. */
import type * as Children from 'node:child_process';
import type * as Channels from 'node:diagnostics_channel';
import type * as Fs from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type * as Threads from 'node:worker_threads';
import type * as Zlib from 'node:zlib';
import type { Unrecorded } from './har.ts';

/** An entry of HAR, which replaces an earlier one with its id. Or the variables of the process. */
export type HookLine = { readonly id: string } | { readonly variables: { readonly [name: string]: string } };

type OnRequest = (
  request: { raw: IncomingMessage },
  reply: { raw: ServerResponse },
  done: () => void,
) => void;
interface FastifyInstance {
  addHook(name: 'onRequest', hook: OnRequest): void;
}

/** It is CommonJS, because `--import` would change how Node loads the user's first file. */
export const hookText = `(${hook.toString()})(require, __dirname);
(${keepHook.toString()})(require, __filename, __dirname);
`;

/**
 * A shell script that stands first in the PATH, as `node`. It adds the hook again, where a script of npm has
 * replaced `NODE_OPTIONS`. It leaves the PATH, because the next `node` may be a wrapper, too.
 */
export function nodeWrapperText(hookFile: string, ownFolder: string): string {
  const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
  return `#!/bin/sh
own=${quoted(`${ownFolder}:`)} option=${quoted(`--require ${JSON.stringify(hookFile)}`)}
while case "$PATH" in *"$own"*) ;; *) false ;; esac; do PATH="\${PATH%%"$own"*}\${PATH#*"$own"}"; done
case "$NODE_OPTIONS" in *"$option"*) ;; *) export NODE_OPTIONS="$option $NODE_OPTIONS" ;; esac
exec node "$@"
`;
}

/** Passes the hook on to children whose `NODE_OPTIONS` cross-env replaces. It may use nothing outside. */
function keepHook(load: (id: string) => unknown, file: string, folder: string): void {
  const wrapper = `${folder}/bin:`;
  const path = process.env['PATH'] ?? '';
  if (process.platform !== 'win32' && !path.includes(wrapper)) process.env['PATH'] = wrapper + path;
  const option = `--require ${JSON.stringify(file)}`;
  type Spawn = (this: unknown, options: { envPairs?: string[] }) => unknown;
  const { ChildProcess } = load('node:child_process') as typeof Children;
  const prototype = ChildProcess.prototype as unknown as { spawn: Spawn };
  const { spawn } = prototype;
  prototype.spawn = function (options) {
    const { envPairs = [] } = options;
    const given = envPairs.find((one) => one.startsWith('NODE_OPTIONS=')) ?? 'NODE_OPTIONS=';
    if (!given.includes(option))
      options.envPairs = [...envPairs.filter((one) => one !== given), `${given} ${option}`];
    return spawn.call(this, options);
  };
  const module = load('node:child_process') as { [name: string]: (...args: unknown[]) => unknown };
  const withHook = (argument: unknown): unknown => {
    const { env } = (argument ?? {}) as { readonly env?: NodeJS.ProcessEnv };
    const given = env?.['NODE_OPTIONS'] ?? '';
    if (env === undefined || given.includes(option)) return argument;
    return { ...(argument as object), env: { ...env, NODE_OPTIONS: `${given} ${option}` } };
  };
  for (const name of ['spawnSync', 'execFileSync', 'execSync']) {
    const original = module[name]!;
    module[name] = (...args) => original(...args.map(withHook));
  }
}

/** Appends one entry of HAR for each response to a file in the folder. It may use nothing outside itself. */
function hook(load: (id: string) => unknown, folder: string): void {
  const bytesMax = 1_000_000;
  const { appendFileSync } = load('node:fs') as typeof Fs;
  const source = `${process.pid}-${(load('node:worker_threads') as typeof Threads).threadId}`;
  const write = (line: HookLine & { readonly [field: string]: unknown }): void => {
    try {
      appendFileSync(`${folder}/${source}.jsonl`, `${JSON.stringify(line)}\n`);
    } catch {
      // The recording has ended. The application must not notice.
    }
  };
  let count = 0;
  const newId = (): string => `${source}-${(count += 1)}`;
  let variables = '';
  /** One of them may be the secret of a signature. A program loads them, and tests change them. */
  const noteVariables = (): void => {
    const now = JSON.stringify(process.env);
    if (now !== variables) write({ variables: JSON.parse(now) as Record<string, string> });
    variables = now;
  };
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
  /** A size without a text says that the body is lost. */
  const contentOf = (bytes: Buffer | null, headers: readonly { name: string; value: string }[]) => {
    const zlib = load('node:zlib') as typeof Zlib & { zstdDecompressSync?: typeof Zlib.unzipSync };
    const packing = headers.find(({ name }) => /^content-encoding$/i.test(name))?.value ?? '';
    const { unzipSync: gzip, brotliDecompressSync: br, zstdDecompressSync: zstd } = zlib;
    const unpack = Object.entries({ gzip, deflate: gzip, br, zstd }).find(([name]) => packing.includes(name));
    try {
      const plain = unpack === undefined || bytes?.length === 0 ? bytes : unpack[1]!(bytes!);
      return { size: plain?.length ?? bytesMax, text: plain?.toString('base64'), encoding: 'base64' };
    } catch {
      return { size: bytesMax };
    }
  };
  // Test runners fake the date.
  const now = (): string => new Date(performance.timeOrigin + performance.now()).toISOString();
  const note = (request: IncomingMessage, response: ServerResponse): void => {
    // Routers change the URL.
    const { method, url, rawHeaders } = request;
    // Supertest takes a new port from the system for each request. Such ports begin here on all systems.
    const { localPort = Infinity } = request.socket;
    const origin = `http://localhost${localPort < 32_768 ? `:${localPort}` : ''}`;
    const headers = rawHeaders.flatMap((name, i) => (i % 2 === 0 ? { name, value: rawHeaders[i + 1]! } : []));
    const begun = {
      id: newId(),
      startedDateTime: now(),
      _source: source,
      request: { method, url: origin + url, headers },
      response: {},
    };
    // It counts even if its response never ends.
    write(begun);
    if (method !== 'GET') noteVariables();
    const sent = tap(request, ['push']);
    const answered = tap(response, ['write', 'end']);
    response.once('finish', () => {
      // Only this text also has the headers that were given to `writeHead`.
      const head = (response as { _header?: string })._header ?? '';
      const ofResponse = [...head.matchAll(/^([^:\s]+): (.*)$/gm)].map(([, name, value]) => ({
        name: name!,
        value: value!,
      }));
      const body = sent();
      const postData = contentOf(body, headers);
      write({
        ...begun,
        _leftOut: body === null ? ('bodies of more than 1 MB' satisfies Unrecorded) : undefined,
        request: { ...begun.request, postData, bodySize: postData.size },
        response: {
          status: response.statusCode,
          headers: ofResponse,
          content: contentOf(answered(), ofResponse),
        },
      });
    });
  };
  const leaveOut = (what: Unrecorded): void => {
    const request = { method: 'GET', url: 'http://localhost' };
    write({ id: newId(), startedDateTime: now(), _leftOut: what, request, response: {} });
  };
  const watched = new WeakSet<object>();
  /** No channel tells of these events. */
  const watch = (server: { emit(event: string, ...args: unknown[]): boolean }): void => {
    if (!('timeout' in server)) leaveOut('connections without HTTP');
    if (watched.has(server)) return;
    watched.add(server);
    const { emit } = server;
    server.emit = function (event, ...args) {
      if (event === 'upgrade') leaveOut('WebSockets');
      if (event === 'stream') leaveOut('requests of HTTP/2');
      return emit.call(this, event, ...args);
    };
  };
  const { subscribe } = load('node:diagnostics_channel') as typeof Channels;
  subscribe('http.server.request.start', (message) => {
    const { request, response } = message as { request: IncomingMessage; response: ServerResponse };
    note(request, response);
  });
  subscribe('net.server.socket', (message) => {
    const { server } = (message as { socket: Socket & { server?: Parameters<typeof watch>[0] } }).socket;
    if (server !== undefined) watch(server);
  });
  // The requests of Fastify's `inject()` pass no server.
  subscribe('fastify.initialization', (message) => {
    (message as { fastify: FastifyInstance }).fastify.addHook('onRequest', ({ raw }, reply, done) => {
      if ('_lightMyRequest' in raw) note(raw, reply.raw);
      done();
    });
  });
}
