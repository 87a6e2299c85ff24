/** The headers that a proxy passes on (RFC 9110, section 7.6.1). Lists are flat: name, value, name … */
import type { IncomingMessage } from 'node:http';

/** These headers are about one connection. */
const hopByHop = ['connection', 'keep-alive', 'proxy-connection', 'te', 'trailer', 'upgrade'];

export function requestHeaders(request: IncomingMessage, isUpgrade: boolean): string[] {
  const { method, headers, socket } = request;
  const hasBody = 'content-length' in headers || 'transfer-encoding' in headers;
  const client = (socket.remoteAddress ?? '').replace('::ffff:', '');
  return [
    // Node has answered `Expect` already.
    ...endToEnd(request, ['expect', 'x-forwarded-for', 'x-forwarded-proto']),
    ...(headers.host === undefined ? ['Host', socket.localAddress ?? ''] : []),
    // Otherwise Node would send an empty body in chunks.
    ...(!hasBody && /^(POST|PUT|PATCH)$/.test(method!) ? ['Content-Length', '0'] : []),
    ...['X-Forwarded-For', [headers['x-forwarded-for'] ?? [], client].flat().join(', ')],
    ...['X-Forwarded-Proto', 'http'],
    ...(isUpgrade ? ['Connection', 'upgrade', 'Upgrade', headers.upgrade!] : ['Connection', 'keep-alive']),
  ];
}

/** Node sends the body in chunks again, if the client knows them. */
export function answerHeaders(answer: IncomingMessage): string[] {
  return endToEnd(answer, ['transfer-encoding']);
}

/** The head of an answer, as it came. */
export function headOf({ statusCode, statusMessage, rawHeaders }: IncomingMessage): string {
  const fields = rawHeaders.map((text, i) => (i % 2 === 0 ? `${text}: ` : `${text}\r\n`));
  return `HTTP/1.1 ${statusCode} ${statusMessage}\r\n${fields.join('')}\r\n`;
}

function endToEnd({ rawHeaders, headers }: IncomingMessage, dropped: readonly string[]): string[] {
  const named = (headers.connection ?? '').split(',').map((name) => name.trim().toLowerCase());
  const left = new Set([...hopByHop, ...named, ...dropped]);
  return rawHeaders.filter((_, i) => !left.has(rawHeaders[i - (i % 2)]!.toLowerCase()));
}
