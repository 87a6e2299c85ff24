import { constants, deflateRawSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Splitter } from './splitter.ts';

function talk() {
  const splitter = new Splitter();
  const says = (isClient: boolean) => (data: string | Uint8Array) =>
    splitter.split(isClient, [Buffer.from(data)]).map(({ form, text }) => `${form} ${text}`);
  return { client: says(true), server: says(false) };
}

test('pipelined requests get their own answers, also if HEAD has a length without a body', () => {
  const { client, server } = talk();
  expect(client('HEAD /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\nho')).toEqual(['head HEAD /a']);
  expect(client('st: x\r\n\r\n')).toEqual(['head GET /b']);
  expect(server('HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\n')).toEqual(['head 200 OK']);
  const chunked = 'HTTP/1.1 404 Not Found\r\ntransfer-encoding: chunked\r\n\r\n2\r\nno\r\n5\r\n s';
  expect(server(chunked)).toEqual(['head 404 Not Found', 'body no s']);
  expect(server('uch\r\n0\r\n\r\n')).toEqual(['body uch']);
});

test('a compressed body shows as text', () => {
  const { client, server } = talk();
  const body = gzipSync('{"n":1}');
  client('GET / HTTP/1.1\r\n\r\n');
  server(`HTTP/1.1 200 OK\r\ncontent-encoding: gzip\r\ncontent-length: ${body.length}\r\n\r\n`);
  expect([...server(body.subarray(0, 9)), ...server(body.subarray(9))]).toEqual(['body ', 'body {"n":1}']);
});

test('WebSocket messages are unmasked, joined and inflated', () => {
  const { client, server } = talk();
  client('GET / HTTP/1.1\r\nupgrade: websocket\r\n\r\n');
  const agreed = Buffer.from(
    'HTTP/1.1 101 Switching Protocols\r\nupgrade: websocket\r\n\r\n\x89\x00',
    'latin1',
  );
  expect(server(agreed)).toEqual(['head 101 Switching Protocols', 'ping ping']);
  expect(client(Uint8Array.of(0x01, 0x81, 1, 1, 1, 1, 0x60))).toEqual([]);
  expect(client(Uint8Array.of(0x80, 0x81, 2, 2, 2, 2, 0x60))).toEqual(['message ab']);
  // The second message refers to the first one.
  for (const more of [{}, { dictionary: Buffer.from('good morning') }]) {
    const packed = deflateRawSync('good morning', { finishFlush: constants.Z_SYNC_FLUSH, ...more }).subarray(
      0,
      -4,
    );
    expect(server(Uint8Array.of(0xc1, packed.length, ...packed))).toEqual(['message good morning']);
  }
});
