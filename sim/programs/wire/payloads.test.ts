import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { DATA, END_STREAM, frameOf, HEADERS, PREFACE } from './http2-frames.ts';
import { Payloads } from './payloads.ts';

/** Each write is `[isClient, data]`. Returns the payloads as text, but not the writes around JSON. */
function read(...writes: [boolean, string | Uint8Array][]) {
  const payloads = new Payloads();
  return writes
    .flatMap(([isClient, data]) => payloads.read(isClient, Buffer.from(data as string)))
    .filter(({ objects }) => objects === undefined)
    .map((payload) => ({ ...payload, data: Buffer.from(payload.data).toString() }));
}

const withLength = (text: string) => Buffer.concat([Buffer.of(0, 0, 0, text.length), Buffer.from(text)]);

test('JSON over TCP is found whatever its framing, and wherever the writes end', () => {
  const texts = ['{"a":"}\\"{"}', '{ "b": { "c": [1] } }'];
  const framings = [
    Buffer.from(texts.join('\n')),
    Buffer.from(texts.join('')),
    Buffer.concat(texts.map(withLength)),
  ];
  for (const bytes of framings)
    for (let cut = 0; cut <= bytes.length; cut += 1)
      expect(
        read([true, bytes.subarray(0, cut)], [true, bytes.subarray(cut)]).map(({ data }) => data),
      ).toEqual(texts);
});

test('a length that looks like a brace hides no message', () => {
  const text = JSON.stringify({ term: 1, pad: 'x'.repeat(104) });
  expect(text.length).toBe('{'.charCodeAt(0));
  expect(read([true, withLength(text)], [true, withLength(text)]).map(({ data }) => data)).toEqual([
    text,
    text,
  ]);
});

test('a write without JSON is passed on as it is', () => {
  expect(read([true, 'VOTE 3 node-1 17 2'])).toMatchObject([
    { transport: 'TCP', data: 'VOTE 3 node-1 17 2' },
  ]);
});

test('a response of HTTP has the route and the number of its request', () => {
  const post = (path: string) => `POST ${path} HTTP/1.1\r\ncontent-length: 2\r\n\r\n{}`;
  const chunked = 'HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n1\r\n[\r\n1\r\n]\r\n0\r\n\r\n';
  const responses = `HTTP/1.1 100 Continue\r\n\r\n${chunked}HTTP/1.1 204 No Content\r\n\r\n`;
  expect(read([true, post('/a') + post('/b?c=1')], [false, responses])).toMatchObject([
    { route: '/a', exchange: 0, isResponse: false, data: '{}' },
    { route: '/b?c=1', exchange: 1, isResponse: false },
    { route: '/a', exchange: 0, isResponse: true, data: '[]' },
    { route: '/b?c=1', exchange: 1, isResponse: true, data: '' },
  ]);
});

test('a connection goes on as a WebSocket', () => {
  const agreed = Buffer.from('HTTP/1.1 101 Switching Protocols\r\nupgrade: websocket\r\n\r\n');
  const both = Buffer.concat([agreed, Buffer.of(0x81, 2), Buffer.from('{}')]);
  expect(read([true, 'GET / HTTP/1.1\r\nupgrade: websocket\r\n\r\n'], [false, both]).at(-1)).toMatchObject({
    transport: 'WebSocket',
    data: '{}',
    end: both.length,
  });
});

test('a message of gRPC may span frames', () => {
  const headers = Buffer.from(':path\0/Raft/Vote\0\0content-type\0application/grpc\0\0');
  const frames = [
    PREFACE,
    ...frameOf(HEADERS, 0, 1, [headers]),
    ...frameOf(DATA, 0, 1, [Buffer.of(0, 0, 0, 0, 3), Buffer.from('a')]),
    ...frameOf(DATA, END_STREAM, 1, [Buffer.from('bc')]),
  ];
  expect(read([true, Buffer.concat(frames)])).toMatchObject([
    { transport: 'gRPC', route: '/Raft/Vote', exchange: 1, data: 'abc' },
  ]);
});

test('a compressed message of gRPC is decompressed, or else marked', () => {
  const headers = Buffer.from('content-type\0application/grpc\0\0');
  const messages = [gzipSync('abc'), Buffer.from('other')].flatMap((one) => [
    Buffer.of(1, 0, 0, 0, one.length),
    one,
  ]);
  const frames = [PREFACE, ...frameOf(HEADERS, 0, 1, [headers]), ...frameOf(DATA, 0, 1, messages)];
  expect(read([true, Buffer.concat(frames)])).toMatchObject([{ data: 'abc' }, { isCompressed: true }]);
});
