/** The opening handshake of a WebSocket client (RFC 6455, section 4.1), with the headers that Node sends. */
import { createHash } from 'node:crypto';
import type * as Http from 'node:http';
import type { Socket } from 'node:net';

export interface Target {
  readonly url: URL;
  readonly protocols: readonly string[];
  readonly headers: Headers;
}

export interface Upgraded {
  readonly socket: Socket;
  readonly protocol: string;
  readonly extensions: string;
}

const GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
/** How long Node waits for the connection, and then for the answer. */
const CONNECT_MS = 10_000;
const ANSWER_MS = 300_000;
const defaults = Object.entries({
  accept: '*/*',
  'accept-language': '*',
  'sec-fetch-mode': 'websocket',
  'user-agent': 'node',
  pragma: 'no-cache',
  'cache-control': 'no-cache',
  'accept-encoding': 'gzip, deflate',
});

/**
 * @param key 16 random bytes in Base64
 * @param failed gets the reason; it may be called again after the first time
 */
export function shakeHands(
  http: typeof Http,
  { url, protocols, headers }: Target,
  key: string,
  upgraded: (result: Upgraded) => void,
  failed: (reason: string) => void,
): Http.ClientRequest {
  const all: Record<string, string> = {
    host: url.host,
    connection: 'upgrade',
    upgrade: 'websocket',
    ...Object.fromEntries(headers),
    'sec-websocket-key': key,
    'sec-websocket-version': '13',
    ...(protocols.length > 0 && { 'sec-websocket-protocol': protocols.join(', ') }),
    'sec-websocket-extensions': 'permessage-deflate; client_max_window_bits',
  };
  for (const [name, value] of defaults) all[name] ??= value;
  const request = http.request(url.href.replace(/^ws/, 'http'), {
    headers: all,
    agent: false,
    timeout: CONNECT_MS,
  });
  const refuse = (): void => failed('Received network error or non-101 status code.');
  request.on('error', refuse).on('response', refuse).on('timeout', refuse);
  request.on('socket', (socket) => socket.once('connect', () => socket.setTimeout(ANSWER_MS)));
  request.on('upgrade', (answer, socket, head) => {
    const problem = problemOf(answer.headers, key, protocols);
    if (problem !== null) {
      socket.destroy();
      failed(problem);
      return;
    }
    socket.setTimeout(0).setNoDelay(true);
    if (head.length > 0) socket.unshift(head);
    const { 'sec-websocket-protocol': protocol = '', 'sec-websocket-extensions': extensions = '' } =
      answer.headers;
    upgraded({ socket, protocol, extensions });
  });
  return request.end();
}

function problemOf(
  headers: Http.IncomingHttpHeaders,
  key: string,
  protocols: readonly string[],
): string | null {
  const { upgrade, 'sec-websocket-protocol': protocol, 'sec-websocket-extensions': extensions } = headers;
  if (protocols.length > 0 && protocol === undefined) return 'Server did not respond with sent protocols.';
  if (upgrade?.toLowerCase() !== 'websocket') return 'Server did not set Upgrade header to "websocket".';
  if (
    headers['sec-websocket-accept'] !==
    createHash('sha1')
      .update(key + GUID)
      .digest('base64')
  )
    return 'Incorrect hash received in Sec-WebSocket-Accept header.';
  if (extensions !== undefined && !/^\s*permessage-deflate\s*(;|$)/.test(extensions))
    return 'Sec-WebSocket-Extensions header does not match.';
  if (protocol !== undefined && !protocols.includes(protocol))
    return 'Protocol was not set in the opening handshake.';
  return null;
}
