import type { Conversation } from './unruly-clients.test-support.ts';

/** Requests for a path that is answered with 200. A target is a message of its own, to be cut short. */
export function httpConversations(path: string): Conversation[] {
  const head = (method: string, target: string, ...headers: string[]): string[] => [
    `${method} `,
    target,
    [' HTTP/1.1', 'Host: server', ...headers, '', ''].join('\r\n'),
  ];
  const get = head('GET', `${path}?to=a%40b`);
  const upgrade = head('GET', path, 'Connection: Upgrade', 'Upgrade: websocket');
  return [
    [...get, ...head('HEAD', path), ...head('OPTIONS', '*')],
    [...head('GET', `http://server:80${path}`), ...head('GET', '//'), ...head('GET', `${path}/100%`)],
    [...head('POST', path, 'Content-Length: 7', 'Expect: 100-continue'), '{"a":1}', ...get],
    [...head('PUT', path, 'Transfer-Encoding: chunked', 'Trailer: X'), '2\r\n{}\r\n', '0\r\nX: 1\r\n\r\n'],
    [get.join(''), upgrade.join(''), Buffer.of(0x81, 0x81, 0, 0, 0, 0, 0x61)],
    [get.join(''), head('CONNECT', 'server:80').join('')],
    [`GET ${path} HTTP/1.0\r\n\r\n`],
  ].map((messages) => ({ port: 80, messages, answer: '200 OK' }));
}
