/**
 * `fetch` over `node:http` and the program's own sockets. Node's `fetch` opens real ones and cannot be
 * redirected. Its `Request`, `Response` and streams are used.
 */
import type * as Http from 'node:http';
import type { ClientRequest, IncomingMessage } from 'node:http';
import { urlToHttpOptions } from 'node:url';
import type { Guest } from '../../program/guest.ts';
import { sends } from '../../trace/tracing.ts';
import { objectUrlsOf } from '../url/object-urls.ts';
import { agentOf } from './agent.ts';
import { publishRequest } from './channels.ts';
import { inputOf } from './input.ts';
import { otherSideClosed, responseOf } from './response.ts';
import { CONNECT_MS, limitTime } from './time-limits.ts';

const REDIRECTS_MAX = 20;
const redirects = new Set([301, 302, 303, 307, 308]);
const ofBody = ['content-encoding', 'content-language', 'content-location', 'content-type', 'content-length'];
const TEXT = 'text/plain;charset=UTF-8';
/** Headers that `fetch` adds if the program has not set them. */
const defaults = Object.entries({
  accept: '*/*',
  'accept-language': '*',
  'sec-fetch-mode': 'cors',
  'user-agent': 'node',
  'accept-encoding': 'gzip, deflate',
});
const ofOrigin = ['authorization', 'proxy-authorization', 'cookie', 'host'];

type Body = Buffer | ReadableStream<Uint8Array> | null;
interface Sent {
  readonly method: string;
  readonly headers: Headers;
  readonly body: Body;
}

type Fetch = (input: string | URL | Request, init?: RequestInit) => Promise<Response>;

/** The constructor, as `http.request` calls it. */
type Client = new (options: Http.RequestOptions) => ClientRequest;

export function makeFetch(guest: Guest, Client: Client): Fetch {
  const fetch: Fetch = async (input, init = {}) => {
    const text = textOf(input, init);
    const request = inputOf(input, init, text);
    const signal = init.signal ?? (input instanceof Request ? input.signal : null);
    let url = new URL(request.url);
    if (url.protocol === 'data:') return dataOf(url);
    if (url.protocol === 'blob:') return blobAt(guest, url, request.method);
    if (!/^https?:$/.test(url.protocol)) throw failed(new Error('unknown scheme'));
    const { method, headers } = request;
    if (text !== null && !headers.has('content-type')) headers.set('content-type', TEXT);
    const body = text === null ? await bodyOf(request, init.body) : Buffer.from(text);
    let sent: Sent = { method, headers, body };
    let isElsewhere = false;
    for (let hops = 0; ; hops += 1) {
      const answer = await ask(guest, Client, url, sent, signal);
      const { location } = answer.headers;
      const leads = redirects.has(answer.statusCode ?? 0) && location !== undefined;
      if (!leads || request.redirect === 'manual') {
        const about = { url, redirected: hops > 0, type: isElsewhere ? 'cors' : 'basic' };
        return responseOf(guest, answer, sent.method, signal, about);
      }
      answer.resume();
      if (request.redirect === 'error') throw failed(new Error('unexpected redirect'));
      if (hops === REDIRECTS_MAX) throw failed(new Error('redirect count exceeded'));
      const next = new URL(location, url);
      if (next.origin !== url.origin) {
        isElsewhere = true;
        for (const name of ofOrigin) sent.headers.delete(name);
      }
      url = next;
      sent = redirected(answer.statusCode!, sent);
    }
  };
  return (input, init) => sends(guest, () => fetch(input, init));
}

/** The request after a redirect. */
function redirected(status: number, sent: Sent): Sent {
  const becomesGet = status === 303 ? sent.method !== 'HEAD' : status < 303 && sent.method === 'POST';
  if (becomesGet) {
    for (const name of ofBody) sent.headers.delete(name);
    return { ...sent, method: 'GET', body: null };
  }
  if (sent.body instanceof ReadableStream) throw failed(new Error('a stream can be sent only once'));
  return sent;
}

/** Most bodies are strings, which need no stream; null: `Request` handles the body, or refuses it. */
function textOf(input: unknown, { body, method = 'GET' }: RequestInit): string | null {
  return typeof body === 'string' && !(input instanceof Request) && !/^(GET|HEAD)$/i.test(method)
    ? body
    : null;
}

/** Only streams of the program have no known length. */
async function bodyOf(request: ReturnType<typeof inputOf>, given: unknown): Promise<Body> {
  if (request.body === null) return null;
  const isStream =
    given instanceof ReadableStream ||
    (typeof given === 'object' && given !== null && Symbol.asyncIterator in given);
  return isStream ? request.body : Buffer.from(await request.arrayBuffer());
}

function ask(
  guest: Guest,
  Client: Client,
  url: URL,
  { method, headers, body }: Sent,
  signal: AbortSignal | null,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted === true) {
      reject(signal.reason);
      return;
    }
    const http = guest.builtin(url.protocol === 'https:' ? 'https' : 'http') as typeof Http;
    // In Node's order: the program's headers come first.
    const all: Record<string, string | number> = Object.fromEntries(headers);
    for (const [name, value] of defaults) all[name] ??= value;
    Object.assign(all, lengthOf(method, body));
    const notify = publishRequest(guest, url, method, all);
    const agent = agentOf(http);
    const request = new Client({
      protocol: url.protocol,
      hostname: url.hostname.replace(/^\[|\]$/g, ''),
      port: url.port === '' ? undefined : Number(url.port),
      path: url.pathname + url.search,
      auth: url.username === '' && url.password === '' ? undefined : urlToHttpOptions(url).auth,
      method,
      headers: all,
      agent,
      _defaultAgent: agent,
      timeout: CONNECT_MS,
    });
    limitTime(request);
    notify(request);
    const abort = (): void => {
      request.destroy(signal!.reason as Error);
      reject(signal!.reason);
    };
    signal?.addEventListener('abort', abort, { once: true });
    request.on('error', (cause) => {
      signal?.removeEventListener('abort', abort);
      reject(signal?.aborted === true ? signal.reason : failed(otherSideClosed(cause)));
    });
    request.on('response', (answer) => {
      answer.on('close', () => signal?.removeEventListener('abort', abort));
      resolve(answer);
    });
    if (body instanceof ReadableStream) void send(body, request);
    else request.end(body ?? undefined);
  });
}

function lengthOf(method: string, body: Body): object {
  const hasLength = body instanceof Buffer || (body === null && /^(POST|PUT|PATCH)$/.test(method));
  return hasLength ? { 'content-length': body?.length ?? 0 } : {};
}

async function send(body: ReadableStream<Uint8Array>, request: ClientRequest): Promise<void> {
  try {
    for await (const chunk of body)
      if (!request.write(chunk)) await new Promise((resolve) => request.once('drain', resolve));
    request.end();
  } catch (error) {
    request.destroy(error as Error);
  }
}

function failed(cause: Error): TypeError {
  return new TypeError('fetch failed', { cause });
}

/** An address of `URL.createObjectURL`. */
function blobAt(guest: Guest, { href }: URL, method: string): Response {
  const blob = objectUrlsOf(guest).resolve(href);
  if (blob === undefined || method !== 'GET') throw failed(new Error('invalid method'));
  const headers = { 'content-length': String(blob.size), 'content-type': blob.type };
  return new Response(blob, { statusText: 'OK', headers });
}

/** `data:text/plain;base64,…` */
function dataOf({ href }: URL): Response {
  const [, type = '', base64, text = ''] = /^data:([^,]*?)(;base64)?,([^#]*)/.exec(href) ?? [];
  const plain = decodeURIComponent(text);
  const body = base64 === undefined ? plain : Buffer.from(plain, 'base64');
  return new Response(body, { headers: { 'content-type': type || 'text/plain;charset=US-ASCII' } });
}
